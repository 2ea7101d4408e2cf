import { build } from 'esbuild';

/**
 * A user's program. It model-checks a specification that needs a library module, and validates a conforming, a
 * diverging and a malformed trace.
 */
const program = String.raw`
import { compileModel, exploreEngine, loadModules } from '@synod/compiler';
import { modulesModel, readExecution, reportTrace } from '@synod/conformance/browser';
import { parseConfig } from '@synod/tla';

const text = "---- MODULE Sets ----\nEXTENDS Naturals, FiniteSetsExt\nVARIABLE s\nInit == s = {}\n" +
  "Add(n) == Max(s \\cup {0}) < n /\\ s' = s \\cup {n}\nNext == s' = s \\/ \\E n \\in 1..16 : Add(n)\n====";

globalThis.answer = (async () => {
  const modules = await loadModules('Sets', async (name) => (name === 'Sets' ? text : undefined));
  const config = parseConfig('INIT Init NEXT Next');
  const { engine } = compileModel({ modules, root: 'Sets', config });
  const { distinct } = await exploreEngine(engine, { deadline: performance.now() + 1e7 });
  const validate = async (second) => {
    const chunks = ['{"trace":1,"spec":"Sets"}\n{"action":"Add","params":[2]}\n' + second + '\n'];
    return reportTrace(await readExecution({ file: 'log', chunks }), modulesModel(modules, 'Sets', config), ['log']);
  };
  const conforming = await validate('{"action":"Add","params":[3]}');
  const diverging = await validate('{"action":"Add","params":[1]}');
  const malformed = await validate('{"action":5}').catch((error) => error.message);
  return [distinct, conforming.verdict, diverging.divergence.prefixes[0].next[0].conjuncts[0].text, malformed];
})();
`;

/** The value that the program stores in `answer`. */
export const expected: readonly unknown[] = [
  2 ** 16,
  'conforms',
  'Max(s \\cup {0}) < n',
  'action must be a string, but is 5.',
];

/** Bundles the program and all exports of the entry points, with no option other than the browser platform. */
export async function bundleProgram(entryPoints: readonly string[] = []): Promise<string> {
  const contents =
    program + entryPoints.map((entry, index) => `export * as all${index} from '${entry}';`).join('\n');
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    platform: 'browser',
    write: false,
    logLevel: 'silent',
  });
  return outputFiles[0]?.text ?? '';
}
