import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Controls the cluster of {@code highwater serve --run} through its HTTP API. */
final class Highwater {
    static final String BOOTSTRAP_SERVERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    static JsonElement call(String method, Map<String, ?> fields) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(System.getenv("HIGHWATER_URL") + "/api/" + method))
            .header("Authorization", "Bearer " + System.getenv("HIGHWATER_TOKEN"))
            .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(fields)))
            .build();
        var response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) throw new IOException(method + " failed: " + response.body());
        return JsonParser.parseString(response.body()).getAsJsonObject().get("result");
    }

    static int leaderOf(String topic, int partition) throws IOException, InterruptedException {
        return call("leaderOf", Map.of("topic", topic, "partition", partition)).getAsInt();
    }
}
