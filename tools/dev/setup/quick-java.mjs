// Halves the processor time of a short run of TLC, of which the long tests make many: a `java` that loads TLC's classes from an
// archive and compiles them quickly rather than well. While vitest runs, JAVA_HOME leads to it. Where it cannot be made, the tests
// use the `java` that there is.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { findTlc } from '@synod/tlc';

const root = resolve(import.meta.dirname, '../../..');

/** Vitest calls it before it starts the processes that tests run in: they have its environment. */
export default async function setup() {
  const tlc = await findTlc({ offline: true }).catch(() => undefined);
  if (tlc === undefined || process.platform === 'win32') return;
  const { stderr: version } = spawnSync(tlc.java, ['-version'], { encoding: 'utf8' });
  const of = createHash('sha256').update([tlc.java, version, tlc.jar, tlc.sha256].join('\n')).digest('hex');
  const home = join(root, 'node_modules/.synod', `java-${of.slice(0, 16)}`);
  if (existsSync(home) || make(home, tlc)) process.env.JAVA_HOME = home;
}

/** Makes the folder, whole or not at all: another run may be making it too. Answers whether it is there. */
function make(home, { java, jar }) {
  mkdirSync(join(home, '..'), { recursive: true });
  const made = mkdtempSync(`${home}-`);
  try {
    for (const name of ['bin', 'run']) mkdirSync(join(made, name));
    const archive = ['-XX:+UseParallelGC', `-XX:ArchiveClassesAtExit=${join(made, 'tlc.jsa')}`];
    const files = ['-metadir', join(made, 'run'), '-dump', 'dot,actionlabels', join(made, 'run/steps')];
    const model = join(root, 'specs/MCPaxosOne.tla');
    spawnSync(java, [...archive, '-cp', jar, 'tlc2.TLC', ...files, model], { cwd: made });
    rmSync(join(made, 'run'), { recursive: true, force: true });
    if (!existsSync(join(made, 'tlc.jsa'))) return false;
    // With another jar Java does without the archive, and would say so in the midst of TLC's output.
    const options = `-XX:TieredStopAtLevel=1 -XX:SharedArchiveFile='${join(home, 'tlc.jsa')}' -Xlog:disable`;
    writeFileSync(join(made, 'bin/java'), `#!/bin/sh\nexec '${java}' ${options} "$@"\n`, { mode: 0o755 });
    renameSync(made, home);
  } catch {
    // Said by the answer.
  } finally {
    rmSync(made, { recursive: true, force: true });
  }
  return existsSync(home);
}
