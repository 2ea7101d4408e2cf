import { writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { loadModel } from '@synod/compiler/node/internal';
import { checkTranscription } from '@synod/conformance';
import { compareFormulas } from '@synod/formula-comparison/internal';
import * as spec from '@synod/spec';
import { type Scope, writeFiles } from '@synod/testing';
import * as tla from '@synod/tla';
import { type Transcription, transcribe } from '../src/index.js';

/** Runs a generated file with nothing but the two entry points and its sibling files. */
export function load(
  { files }: Pick<Transcription, 'files'>,
  name = files[0]?.name,
): Record<string, spec.Specification> {
  const code = stripTypeScriptTypes(files.find((file) => file.name === name)?.text ?? '');
  const exported = Array.from(code.matchAll(/^export (?:const|function\*?) (\w+)/gm), ([, one]) => one);
  const body = code
    .replaceAll(
      /^import (\{[^}]*\}) from ('.*');/gm,
      (_, names, from) => `const ${names.replace(' as ', ': ')} = get(${from});`,
    )
    .replaceAll(/^export /gm, '');
  const get = (from: string) =>
    ({ 'synod/spec': spec, 'synod/tla': tla })[from] ?? load({ files }, from.slice(2));
  // oxlint-disable-next-line no-implied-eval
  return new Function('get', `'use strict';\n${body}\nreturn { ${exported.join()} };`)(get);
}

/** Transcribes the first of some modules, and compares the code with it. */
export async function compare(modules: Record<string, string>, cfg: string, scope?: Scope) {
  const [root] = Object.keys(modules);
  const texts = Object.entries(modules).map(([name, text]) => [`${name}.tla`, text]);
  const dir = writeFiles({ ...Object.fromEntries(texts), [`${root}.cfg`]: cfg }, scope);
  const file = join(dir, `${root}.tla`);
  const written = await transcribe(file, { out: dir });
  const [{ name, text: code }, ...others] = written.files;
  for (const one of written.files) writeFileSync(join(dir, one.name), one.text);
  const source = join(dir, name);
  const loaded = (text: string) => load({ files: [{ name, text }, ...others] })[written.exportName];
  /** Compares the code after an edit, in the model. */
  const edited = (before: string, after: string) =>
    checkTranscription(loaded(code.replace(before, after)), file);
  const sides = { ...(await loadModel(file, {})), file: source, name: root };
  /** Compares another text of a file as a formula. */
  const formulasOf = (text: string, path = name) =>
    compareFormulas([sides], new Map([[join(dir, path), text]]));
  const report = await checkTranscription(loaded(code), file, { source });
  return { ...written, code, file, source, loaded, edited, sides, formulasOf, report };
}
