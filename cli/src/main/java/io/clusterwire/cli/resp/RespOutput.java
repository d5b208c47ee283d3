package io.clusterwire.cli.resp;

import io.clusterwire.cli.console.Output;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;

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
                            public JsonGenerator writeStartObject() {
                                super.writeStartObject();
                                if (!named) {
                                    named = true;
                                    writeStringProperty("file", file);
                                }
                                return this;
                            }
                        }));
    }
}
