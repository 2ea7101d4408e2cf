import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { InputError } from '@synod/tla';
import { decodeText, parseDirectives, validText } from '@synod/tla/internal';
import { bundledFile, specFile } from '@synod/tla/node/internal';
import { normalizeWhitespace, withoutComments } from './spec-text.js';

/** A snapshot of one of a model's source files. */
export interface SourceFile {
  /** The path relative to the specifications' directory. */
  readonly name: string;
  /** The bytes to pass to TLC, which reads only UTF-8 without a byte-order mark. */
  readonly content: Uint8Array;
  readonly text: string;
  /** The hash of the original file. */
  readonly sha256: string;
}

/** The module names in a module's EXTENDS clause. */
export function extendedModules(text: string): readonly string[] {
  const clauses = withoutComments(text, { strings: 'blank' }).matchAll(/\bEXTENDS\s+(\w+(?:\s*,\s*\w+)*)/g);
  return [...clauses].flatMap(([, names = '']) => names.split(/\s*,\s*/));
}

/** The module names in a module's EXTENDS clause and then in its INSTANCE statements, without duplicates. */
export function referencedModules(text: string): readonly string[] {
  const code = withoutComments(text, { strings: 'blank' });
  const instantiated = Array.from(code.matchAll(/\bINSTANCE\s+(\w+)/g), (match) => match[1] as string);
  return [...new Set([...extendedModules(text), ...instantiated])];
}

/**
 * Reads a model's files: its cfg file, its module, and its transitive dependencies through EXTENDS and INSTANCE. A
 * module that is neither found nor bundled is assumed to be a standard module; if it is not, TLC reports the error.
 *
 * @param cfgFile the path of the cfg file; by default, the model's name with `.cfg` in `dir`
 * @returns the files, sorted by name
 * @throws InputError `no-model` if the model's module or cfg is missing
 */
export async function sourcesOf(
  model: string,
  dir: string,
  cfgFile?: string,
): Promise<readonly SourceFile[]> {
  const cfgName = cfgFile === undefined ? `${model}.cfg` : relative(dir, cfgFile).replaceAll(sep, '/');
  const sources = new Map<string, SourceFile>();
  const cfg = await readSource(dir, cfgName);
  const usesBundled = parseDirectives(cfg?.text ?? '', cfgName).bundled !== undefined;
  const pending = [`${model}.tla`];
  const declared = new Set(pending);
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (sources.has(name)) continue;
    // A module that is nested in a file, or follows the first one there, takes precedence over a bundled one.
    const bundled = usesBundled && !declared.has(name) ? bundledFile(name) : undefined;
    const file = (await readSource(dir, name)) ?? (await readSource(dir, name, bundled));
    if (file === undefined) continue;
    sources.set(name, file);
    for (const [, module] of file.text.matchAll(/-{4}\s*MODULE\s+(\w+)/g)) declared.add(`${module}.tla`);
    pending.push(...referencedModules(file.text).map((module) => `${module}.tla`));
  }
  if (cfg !== undefined) sources.set(cfg.name, cfg);
  for (const name of [`${model}.tla`, cfgName]) {
    if (sources.has(name)) continue;
    const message = `the model ${model} requires this file, which does not exist: check the model name, or create the file`;
    throw new InputError('no-model', message, { file: join(dir, name) });
  }
  return [...sources.values()].toSorted((left, right) => (left.name < right.name ? -1 : 1));
}

/** Reads one source file. Resolves to undefined if it does not exist. */
async function readSource(dir: string, name: string, path?: string): Promise<SourceFile | undefined> {
  try {
    const file = path ?? specFile(dir, name);
    const bytes = await readFile(file);
    const text = decodeText(bytes, { file });
    // TLC would take different invalid bytes for the same character.
    validText(codeOf(text), { file });
    const content = Buffer.from(name.endsWith('.cfg') ? normalizeWhitespace(text) : text);
    return { name, content, text, sha256: sha256(bytes) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** A file without its comments, and without the text around its modules. Lines keep their numbers. */
function codeOf(text: string): string {
  const start = Math.max(text.search(/-{4}\s*MODULE\b/), 0);
  const code = text.slice(0, start).replaceAll(/[^\r\n]/g, '') + withoutComments(text.slice(start));
  let depth = 0;
  for (const { 0: token, index } of code.matchAll(/"(?:[^"\\\n]|\\.)*"|-{4}\s*MODULE\b|={4,}/g)) {
    if (token.startsWith('-')) depth += 1;
    if (token.startsWith('=') && --depth === 0 && !/-{4}\s*MODULE\b/.test(code.slice(index)))
      return code.slice(0, index);
  }
  return code;
}

/** The SHA-256 of bytes or of a UTF-8 string, in lower-case hexadecimal. */
export function sha256(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex');
}
