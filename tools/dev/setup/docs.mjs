// `pnpm run docs [DIR]` writes the API reference of the recommended entry points, by default to api-docs/.
import { join, resolve } from 'node:path';
import { Application, Converter, TypeScript } from 'typedoc';
import { entryPoints, recommendedEntryPoints } from './packages.mjs';

const root = resolve(import.meta.dirname, '../../..');
const output = resolve(process.argv[2] ?? join(root, 'api-docs'));

// TypeDoc reads the declarations, because its compiler is older than the one that checks the sources.
const names = new Map(
  entryPoints(root)
    .filter(({ name }) => recommendedEntryPoints.includes(name))
    .map(({ name, dir, types }) => [join(root, dir, types), name]),
);

const { options: compilerOptions } = TypeScript.convertCompilerOptionsFromJson(
  { target: 'ES2023', module: 'NodeNext', strict: true, types: ['node'] },
  root,
);

const app = await Application.bootstrap(
  {
    name: 'Synod API reference',
    entryPoints: [...names.keys()],
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    skipErrorChecking: true,
  },
  [],
);
app.options.setCompilerOptions([...names.keys()], compilerOptions, undefined);

const entries = app
  .getEntryPoints()
  .map((entry) => ({ ...entry, displayName: names.get(entry.sourceFile.fileName) }));

app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
  for (const entry of entries) {
    const deprecated = deprecatedExports(entry);
    const exported = project.getChildByName([entry.displayName]).children ?? [];
    for (const child of exported.filter(({ name }) => deprecated.has(name))) project.removeReflection(child);
  }
});

const project = app.converter.convert(entries);
await app.generateDocs(project, output);
process.exitCode = app.logger.hasErrors() ? 1 : 0;

/** TypeDoc ignores a `@deprecated` tag on a re-export, so this queries the compiler. */
function deprecatedExports({ program, sourceFile }) {
  const checker = program.getTypeChecker();
  const symbols = checker.getExportsOfModule(checker.getSymbolAtLocation(sourceFile));
  const isDeprecated = (symbol) => symbol.getJsDocTags(checker).some(({ name }) => name === 'deprecated');
  return new Set(symbols.filter(isDeprecated).map(({ name }) => name));
}
