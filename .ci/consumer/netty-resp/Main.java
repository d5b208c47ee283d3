package example;

import io.clusterwire.netty.resp.RespEncoder;
import io.clusterwire.netty.resp.RespReplyDecoder;
import io.clusterwire.netty.resp.RespRequest;
import io.clusterwire.netty.resp.RespRequestDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;

/** Sends a request and a RESP3 reply through the pipelines of a client and a server. */
final class Main {
    public static void main(String[] args) {
        EmbeddedChannel client = new EmbeddedChannel(new RespReplyDecoder(), new RespEncoder());
        EmbeddedChannel server = new EmbeddedChannel(new RespRequestDecoder(), new RespEncoder().protocol(3));
        client.writeOutbound(RespRequest.of("ping"));
        server.writeInbound(client.<ByteBuf>readOutbound());
        RespRequest request = server.readInbound();
        server.writeOutbound(RespAggregate.map(RespText.bulk(request.name()), RespScalar.TRUE));
        client.writeInbound(server.<ByteBuf>readOutbound());
        System.out.println(RespValue.parse("%{$\"PING\" => #t}").equals(client.readInbound()));
    }
}
