# Reads replies in the notation of --no-raw, and fails unless there is one for each command. It drops the times of
# slow commands, and the arguments that an error repeats, which can contain the password.
/^\([0-9.]+s\)$/ { next }
/^\(error\)/ { sub(/, with args beginning.*/, "") }
/^ *1\) / || (NF && !/^ *[0-9]+\) /) { replies++ }
{ print }
END { exit replies != commands }
