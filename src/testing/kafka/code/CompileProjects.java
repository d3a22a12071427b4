import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles each folder of the standard input by itself, into its subfolder `classes`, with the class path of the
 * argument. Prints one line for each folder, with its errors as LINE:CODE.
 */
public class CompileProjects {
    public static void main(String[] args) throws Exception {
        var javac = ToolProvider.getSystemJavaCompiler();
        var files = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        files.setLocation(StandardLocation.CLASS_PATH, Stream.of(args[0].split(File.pathSeparator)).map(File::new).toList());
        var options = List.of("-proc:none");
        for (var line : new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().toList()) {
            var folder = Path.of(line);
            List<Path> sources;
            try (var paths = Files.walk(folder)) {
                sources = paths.filter(path -> path.toString().endsWith(".java")).toList();
            }
            var classes = Files.createDirectories(folder.resolve("classes"));
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
            var diagnostics = new DiagnosticCollector<JavaFileObject>();
            javac.getTask(null, files, diagnostics, options, null, files.getJavaFileObjectsFromPaths(sources)).call();
            System.out.println(diagnostics.getDiagnostics().stream()
                    .filter(one -> one.getKind() == Diagnostic.Kind.ERROR)
                    .map(one -> one.getLineNumber() + ":" + one.getCode())
                    .collect(Collectors.joining(" ")));
        }
    }
}
