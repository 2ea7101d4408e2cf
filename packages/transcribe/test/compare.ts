import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { checkTranscription } from '@synod/conformance';
import * as spec from '@synod/spec';
import { writeFiles } from '@synod/testing';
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
export async function compare(modules: Record<string, string>, cfg: string) {
  const [root] = Object.keys(modules);
  const texts = Object.entries(modules).map(([name, text]) => [`${name}.tla`, text]);
  const dir = writeFiles({ ...Object.fromEntries(texts), [`${root}.cfg`]: cfg });
  const file = join(dir, `${root}.tla`);
  const written = await transcribe(file, { out: dir });
  const [{ name, text: code }, ...others] = written.files;
  /** Compares the code after an edit. */
  const edited = (before: string, after: string) => {
    const files = [{ name, text: code.replace(before, after) }, ...others];
    return checkTranscription(load({ files })[written.exportName] as spec.Specification, file);
  };
  return { ...written, code, edited, report: await edited('', '') };
}
