import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProcess } from './child-process.js';
import type { Tlc } from './find.js';

/** The module with a new translation, or the translator's error message. */
export type TranslatorOutput = { readonly text: string } | { readonly error: string };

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
): Promise<TranslatorOutput | undefined> {
  const dir = await mkdtemp(join(tmpdir(), 'synod-pcal-'));
  try {
    const file = join(dir, 'Algorithm.tla');
    await writeFile(file, text);
    const lines: string[] = [];
    await runProcess({
      command: java,
      // `-label` adds missing labels, and has no effect on an algorithm that has all of them.
      arguments: [...javaOptions, '-cp', jar, 'pcal.trans', '-nocfg', '-label', 'Algorithm.tla'],
      cwd: dir,
      environment: process.env,
      stdio: 'pipe',
      onLine: (line) => lines.push(line),
      signal,
    });
    // The exit code is 0 after some errors.
    const output = lines.join(' ');
    if (output.includes('New file Algorithm.tla written')) return { text: await readFile(file, 'utf8') };
    const [, error] = /(?:Unrecoverable|Command-line) error:[\s-]*(.*)/.exec(output) ?? [];
    return error === undefined ? undefined : { error: error.replaceAll(/\s+/g, ' ').replace(/[\s.]+$/, '') };
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}
