import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProcess } from './child-process.js';
import type { Tlc } from './find.js';
import { originsProgram, parseOrigins, type TokenOrigin } from './translation-origins.js';

/** The module with a new translation, or the translator's error message. */
export type TranslatorOutput =
  { readonly text: string; readonly origins: readonly TokenOrigin[] } | { readonly error: string };

export interface TranslatorOptions {
  /** Adds missing labels instead of reporting them. It has no effect on an algorithm that has all of them. */
  readonly addLabels?: boolean;
  /** Also reads the translator's source map. That takes a second, and needs the `jdk.compiler` module. */
  readonly withOrigins?: boolean;
}

/** The translator runs for a fraction of a second, so most of its time is the JVM's start. */
const javaOptions = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Dfile.encoding=UTF-8'];

/**
 * Runs the official PlusCal translator on a temporary copy of a module. It installs no signal handlers, so that
 * libraries can call it.
 *
 * @returns undefined if the translator was terminated or did not start
 */
export async function translatePlusCal(
  { java, jar }: Pick<Tlc, 'jar' | 'java'>,
  text: string,
  signal: AbortSignal,
  { addLabels = false, withOrigins = false }: TranslatorOptions = {},
): Promise<TranslatorOutput | undefined> {
  const dir = await mkdtemp(join(tmpdir(), 'synod-pcal-'));
  const file = join(dir, 'Algorithm.tla');
  const flags = ['-nocfg', ...(addLabels ? ['-label'] : [])];
  const run = async (main: string): Promise<TranslatorOutput | undefined> => {
    await writeFile(file, text);
    const lines: string[] = [];
    await runProcess({
      command: java,
      arguments: [...javaOptions, '-cp', jar, main, ...flags, 'Algorithm.tla'],
      cwd: dir,
      environment: process.env,
      stdio: 'pipe',
      onLine: (line) => lines.push(line),
      signal,
    });
    // The exit code is 0 after some errors.
    const output = lines.join(' ');
    if (output.includes('New file Algorithm.tla written'))
      return { text: await readFile(file, 'utf8'), origins: parseOrigins(lines) };
    const [, error] = /(?:Unrecoverable|Command-line) error:[\s-]*(.*)/.exec(output) ?? [];
    return error === undefined ? undefined : { error: error.replaceAll(/\s+/g, ' ').replace(/[\s.]+$/, '') };
  };
  try {
    if (!withOrigins) return await run('pcal.trans');
    await writeFile(join(dir, 'Origins.java'), originsProgram);
    return (await run('Origins.java')) ?? (await run('pcal.trans'));
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}
