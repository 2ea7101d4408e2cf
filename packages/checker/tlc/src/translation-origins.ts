// Reads the PlusCal translator's source map, which its command line does not expose.

/** Where a token of a translation comes from. Lines and columns start at 1, and tab stops are 8 columns apart. */
export interface TokenOrigin {
  /** The token's line, counted from the start of the translation. */
  readonly line: number;
  readonly column: number;
  /** The start of the expression, statement or label, in the module without its translation. */
  readonly origin: { readonly line: number; readonly column: number };
}

/**
 * A program for Java's source launcher. It runs the translator, and prints the origin of each token when that exits.
 * The map brackets generated tokens with the region of the algorithm that caused them; the outermost region is empty.
 */
export const originsProgram: string = `
import java.util.ArrayDeque;
import pcal.*;

public class Origins {
  public static void main(String[] args) throws Exception {
    var main = Class.forName("pcal.trans").getMethod("main", String[].class);
    main.setAccessible(true);
    var field = TLAtoPCalMapping.class.getDeclaredField("mapping");
    field.setAccessible(true);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try {
        if (PcalParams.tlaPcalMapping != null) print((MappingObject[][]) field.get(PcalParams.tlaPcalMapping));
      } catch (IllegalAccessException | RuntimeException ignored) {}
    }));
    main.invoke(null, (Object) args);
  }

  static void print(MappingObject[][] lines) {
    var open = new ArrayDeque<PCalLocation>();
    var text = new StringBuilder();
    for (int line = 0; line < lines.length; line++) {
      for (var item : lines[line]) {
        if (item instanceof MappingObject.LeftParen) open.push(((MappingObject.LeftParen) item).getLocation());
        else if (item instanceof MappingObject.RightParen) open.poll();
        else if (item instanceof MappingObject.BeginTLAToken)
          add(text, line, ((MappingObject.BeginTLAToken) item).getColumn(), open.peek());
        else if (item instanceof MappingObject.SourceToken) {
          var token = (MappingObject.SourceToken) item;
          add(text, line, token.getBeginColumn(), token.getOrigin().getBegin());
        }
      }
    }
    System.out.print(text);
  }

  static void add(StringBuilder text, int line, int column, PCalLocation origin) {
    if (origin != null && origin.getLine() + origin.getColumn() > 0)
      text.append("origin ").append(line).append(' ').append(column).append(' ')
          .append(origin.getLine()).append(' ').append(origin.getColumn()).append('\\n');
  }
}
`;

/** Picks the origins out of the program's output. */
export function parseOrigins(output: readonly string[]): readonly TokenOrigin[] {
  return output
    .filter((text) => /^origin(?: \d+){4}$/.test(text))
    .map((text) => {
      const [, line = 0, column = 0, originLine = 0, originColumn = 0] = text.split(' ').map(Number);
      return {
        line: line + 1,
        column: column + 1,
        origin: { line: originLine + 1, column: originColumn + 1 },
      };
    });
}
