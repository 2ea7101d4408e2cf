// Halves the CPU time of the many short TLC runs in the long tests. It points JAVA_HOME at a `java` wrapper that
// loads TLC's classes from a class data sharing (CDS) archive and uses only the C1 JIT compiler. If the wrapper cannot
// be created, the tests use plain `java`.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const root = resolve(import.meta.dirname, '../../../..');
const tlcPackage = pathToFileURL(join(root, 'packages/checker/tlc/dist/index.js')).href;

/** Vitest calls this before it starts the test processes, which inherit the environment. */
export default async function setup() {
  // Vitest loads this file before the build, which may also fail in watch mode.
  const tlc = await import(tlcPackage)
    .then(({ findTlc }) => findTlc({ offline: true }))
    .catch(() => undefined);
  if (tlc === undefined || process.platform === 'win32') return;
  const { stderr: version } = spawnSync(tlc.java, ['-version'], { encoding: 'utf8' });
  const digest = createHash('sha256')
    .update([tlc.java, version, tlc.jar, tlc.sha256].join('\n'))
    .digest('hex');
  const home = join(root, 'node_modules/.synod', `java-${digest.slice(0, 16)}`);
  if (existsSync(home) || createJavaHome(home, tlc)) process.env.JAVA_HOME = home;
}

/** Creates the directory atomically, because another run may be creating it too. Returns whether it exists. */
function createJavaHome(home, { java, jar }) {
  mkdirSync(join(home, '..'), { recursive: true });
  const staged = mkdtempSync(`${home}-`);
  try {
    for (const name of ['bin', 'run']) mkdirSync(join(staged, name));
    const archive = ['-XX:+UseParallelGC', `-XX:ArchiveClassesAtExit=${join(staged, 'tlc.jsa')}`];
    const files = ['-metadir', join(staged, 'run'), '-dump', 'dot,actionlabels', join(staged, 'run/steps')];
    const model = join(root, 'specs/MCPaxosOne.tla');
    spawnSync(java, [...archive, '-cp', jar, 'tlc2.TLC', ...files, model], { cwd: staged });
    rmSync(join(staged, 'run'), { recursive: true, force: true });
    if (!existsSync(join(staged, 'tlc.jsa'))) return false;
    // With another jar, Java ignores the archive and would log that in the middle of TLC's output.
    const options = `-XX:TieredStopAtLevel=1 -XX:SharedArchiveFile='${join(home, 'tlc.jsa')}' -Xlog:disable`;
    writeFileSync(join(staged, 'bin/java'), `#!/bin/sh\nexec '${java}' ${options} "$@"\n`, { mode: 0o755 });
    renameSync(staged, home);
  } catch {
    // The return value reports the failure.
  } finally {
    rmSync(staged, { recursive: true, force: true });
  }
  return existsSync(home);
}
