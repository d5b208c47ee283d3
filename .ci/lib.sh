# Shared by the scripts in this folder; sourced, not run.

# The folders of the published libraries that the BOM in the file $1 lists, separated by commas.
libraries_of() { sed -nE 's|.*<artifactId>clusterwire-(.*)</artifactId>.*|\1|p' "$1" | grep -vxE 'parent|bom' | sed 's|^netty-|netty/|' | paste -sd,; }
library_modules=$(libraries_of bom/pom.xml)

say() { printf '\n== %s\n' "$*"; }

# A clean checkout of HEAD in the folder $1.
checkout() {
    git clone -q --no-hardlinks "$(git rev-parse --show-toplevel)" "$1"
    git -C "$1" checkout -q --detach "$(git rev-parse HEAD)"
}

# Adds up the tests in the reports below folder $1: "tests failures skipped".
count_tests() {
    find "$1" \( -path '*/surefire-reports*/TEST-*.xml' -o -path '*/failsafe-reports*/TEST-*.xml' \) -print0 |
        xargs -0 -r grep -h -m1 '<testsuite ' |
        awk '{
            for (k in sum) delete value[k]
            n = split($0, words, /[ >]/)
            for (i = 1; i <= n; i++) if (words[i] ~ /^(tests|errors|failures|skipped)="/) {
                split(words[i], pair, "\""); sub(/=$/, "", pair[1]); sum[pair[1]] += pair[2]
            }
        } END { print sum["tests"] + 0, sum["failures"] + sum["errors"] + 0, sum["skipped"] + 0 }'
}

# The messages of the failed tests in the reports below folder $1. Maven's summary marks only their first lines as errors.
failed_tests() {
    find "$1" -path '*/target/*-reports*/*.txt' -exec awk '
        FNR == 1 { left = 0 }
        /<<< (FAILURE|ERROR)!$/ { left = 60 }
        /^\t+at / && !/clusterwire/ { next }
        left-- > 0 { print substr($0, 1, 400) }' {} + | sed -n 1,180p
}

# Prints the first buffer leaks that the tests below folder $1 have logged.
leaks() { grep -r -m3 -A20 --include='*-output.txt' 'LEAK: ' "$1" || true; }

# The tests in the reports below folder $1, one a line: "ran CLASS TEST", or "skipped CLASS TEST" if it lacked a program.
test_outcomes() {
    find "$1" -path '*/target/*-reports*/TEST-*.xml' -exec awk '
        function flush() { if (test != "" && outcome != "") print outcome, test; test = "" }
        /<testcase / {
            flush()
            split($0, quoted, "\"")
            sub(/[$].*/, "", quoted[4])
            sub(/[([].*/, "", quoted[2])
            test = quoted[4] " " quoted[2]
            outcome = "ran"
        }
        /<skipped/ { outcome = /missing program/ ? "skipped" : "" }
        END { flush() }' {} +
}

# Fills the folder $1 with links to the programs on the path, except for servers and the other tools that only maintainers have.
newcomer_path() {
    local folder
    mkdir -p "$1"
    while IFS= read -r -d: folder; do
        # Like the shell, it takes the first program of each name.
        [ ! -d "$folder" ] || find "$folder/" -mindepth 1 -maxdepth 1 ! -name 'redis-*' ! -name 'valkey-*' ! -name shellcheck ! -name micromamba \
            -exec sh -c 'ln -s "$@" "$0" 2> /dev/null || true' "$1" {} +
    done <<< "$PATH:"
}

# The folder of a JDK of major version $1, or nothing.
find_jdk() {
    local named="JAVA_HOME_$1" home
    for home in "${!named:-}" /usr/lib/jvm/*"$1"*; do
        if [ -x "$home/bin/javac" ] && "$home/bin/javac" -version 2>&1 | grep -q "^javac $1\b"; then
            printf '%s\n' "$home"
            return
        fi
    done
}

# A copy of the local Maven repository in the folder $1, without our own artifacts, to be installed into and thrown away.
throwaway_repository() {
    local home="${MAVEN_REPO_LOCAL:-$HOME/.m2/repository}"
    mkdir -p "$home"
    cp -al "$home" "$1" 2> /dev/null || cp -a "$home" "$1"
    rm -rf "$1/io/clusterwire"
}

# Fails if a call of the jars $1 is ambiguous with the classes $2. $3 has their dependencies. All three are class paths.
ambiguous_calls() { java integration-tests/src/test/java/io/clusterwire/it/compatibility/AmbiguousCalls.java "$@"; }
