import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InputError, outcomeReader, type TlcOutcome } from '@synod/tla';
import { findTlc, type Tlc } from '../../../../tlc/src/index.js';
import { runTlc } from '../../../../tlc/src/internal.js';
import type { Model } from '../model.js';

/** TLC, if it is installed: tests download nothing. Otherwise prints a warning, because the comparison is skipped. */
export async function installedTlc(): Promise<Tlc | undefined> {
  try {
    return await findTlc({ offline: true });
  } catch (error) {
    if (!(error instanceof InputError) || (error.code !== 'no-tlc' && error.code !== 'no-java')) throw error;
    console.warn('TLC is not available (Java or the jar is missing), so the comparison with it is skipped.');
    return undefined;
  }
}

/** The result of a run of TLC. */
export interface TlcRun {
  readonly outcome: TlcOutcome;
  readonly exitCode: number;
  /** The lines that PrintT wrote. */
  readonly printed: readonly string[];
  /** The graph written by `-dump dot,actionlabels graph`; empty without that option. */
  readonly graph: string;
  /** TLC's full output. */
  readonly text: string;
}

/** Runs TLC with one worker, in a temporary directory. */
export async function tlcRun(
  tlc: Tlc,
  root: string,
  files: { readonly [name: string]: string },
  options: readonly string[] = [],
): Promise<TlcRun> {
  const dir = mkdtempSync(join(tmpdir(), 'synod-differential-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
    const reader = outcomeReader();
    const lines: string[] = [];
    const exitCode = await runTlc({
      tlc,
      // JVM start-up takes longer than the check.
      java: ['-XX:TieredStopAtLevel=1', '-Xss16m', '-Dtlc2.tool.impl.Tool.cdot=true'],
      arguments: ['-tool', '-workers', '1', '-fp', '0', '-userFile', join(dir, 'printed'), ...options, root],
      cwd: dir,
      stdio: 'pipe',
      onLine: (line) => {
        lines.push(line);
        reader.line(line);
      },
    });
    reader.end();
    const printed = readIfExists(dir, 'printed')
      .split('\n')
      .filter((line) => line !== '');
    const graph = readIfExists(dir, 'graph.dot');
    return { outcome: reader.outcome(), exitCode, printed, graph, text: lines.join('\n') };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

function readIfExists(dir: string, file: string): string {
  try {
    return readFileSync(join(dir, file), 'utf8');
  } catch {
    return '';
  }
}

/** A model as the files of a directory. */
export function filesOf({ root, texts, cfg }: Model): { readonly [name: string]: string } {
  const modules = Object.entries(texts).map(([name, text]) => [`${name}.tla`, text]);
  return Object.fromEntries([...modules, [`${root}.cfg`, cfg]]) as { readonly [name: string]: string };
}
