import { join } from 'node:path';
import { type Application, type DocumentationEntryPoint, type ProjectReflection, TypeScript } from 'typedoc';
import { recommendedEntries } from '../packages.mjs';

/** Converts the recommended entry points, under the names that users import. */
export function convertApi(app: Application, root: string): ProjectReflection {
  // TypeDoc reads the declarations, because its compiler is older than the one that checks the sources.
  const files = recommendedEntries(root).map(({ name, dir, types }) => ({
    name,
    file: join(root, dir, types),
  }));
  const { options } = TypeScript.convertCompilerOptionsFromJson(
    { target: 'ES2025', module: 'NodeNext', strict: true, types: ['node'] },
    root,
  );
  const program = TypeScript.createProgram({ rootNames: files.map(({ file }) => file), options });
  const entries = files.map(({ name, file }): DocumentationEntryPoint => {
    const sourceFile = program.getSourceFile(file);
    if (sourceFile === undefined) throw new Error(`${file} has not been built`);
    return { displayName: name, program, sourceFile };
  });
  // A function is documented in the first module that exports it, which should be the one that has its types.
  entries.sort((a, b) => Number(a.displayName === 'synod') - Number(b.displayName === 'synod'));
  return app.converter.convert(entries);
}
