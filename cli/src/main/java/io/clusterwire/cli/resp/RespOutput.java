package io.clusterwire.cli.resp;

import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.clusterwire.cli.console.Output;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Where the output for one input goes.
 *
 * @param text standard output
 * @param file the name that each JSON object gets; null if there is only one input
 */
record RespOutput(Output text, @Nullable String file) {
    /** Prints one object on a line. */
    void json(Output.JsonWriter object) {
        text.json(json -> object.write(
                file == null
                        ? json
                        : new JsonGeneratorDelegate(json) {
                            private boolean named;

                            @Override
                            public void writeStartObject() throws IOException {
                                super.writeStartObject();
                                if (!named) {
                                    named = true;
                                    writeStringField("file", file);
                                }
                            }
                        }));
    }
}
