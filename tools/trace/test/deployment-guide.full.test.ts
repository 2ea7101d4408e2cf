import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { freePorts, temporaryDir } from '@synod/testing';
import { expect, it, onTestFinished, vi } from 'vitest';

const root = new URL('../../../', import.meta.url);

function blocksOf(page: string, language: string): readonly string[] {
  const text = readFileSync(new URL(page, root), 'utf8');
  return Array.from(text.matchAll(new RegExp(`\`{3}${language}\n(.*?)\`{3}`, 'gs')), ([, code = '']) => code);
}

/** Starts Bash in a new directory. `run` returns the output of a command. */
function openShell() {
  const dir = temporaryDir();
  const shell = spawn('bash', { cwd: dir, stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(shell.stdout)[Symbol.asyncIterator]();
  onTestFinished(async () => {
    shell.stdin.end('{ kill -9 $(jobs -p); wait; } 2>/dev/null\n');
    await once(shell, 'exit');
  });
  const run = async (command: string): Promise<string> => {
    shell.stdin.write(`${command}\necho END\n`);
    let output = '';
    for (let line = await lines.next(); !line.done && line.value !== 'END'; line = await lines.next())
      output += `${line.value}\n`;
    return output;
  };
  return { dir, run };
}

it('the commands of the guide take the counter to version 2', async () => {
  const guide = 'docs/store/deploy-a-new-version.md';
  const ports = await freePorts(6);
  const localize = (text: string): string =>
    text
      .replaceAll(/:87([01])([123])/g, (_, web, n) => `:${ports[3 * Number(web) + Number(n) - 1]}`)
      .replace('8710 + Number(id.slice(1))', `[${ports.slice(3).join()}][id.slice(1) - 1]`)
      .replace('synod/services', new URL('packages/cluster/services/dist/index.js', root).href)
      .replace(/synod(?= status)/, `node '${join(import.meta.dirname, '../synod.cjs')}'`);
  const [tutorial = ''] = blocksOf('docs/store/state-machine.md', 'js');
  const [shutdown = '', counter = ''] = blocksOf(guide, 'js');
  const { dir, run } = openShell();
  const first = localize(tutorial) + shutdown;
  writeFileSync(join(dir, 'counter.mjs'), first);
  writeFileSync(join(dir, 'counter2.mjs'), first.replace(/^function counter.*?^\}\n/ms, counter));
  await run(blocksOf(guide, 'sh').join(''));
  const steps = blocksOf(guide, 'console').join('').split(/^\$ /m).slice(1);
  expect(steps.length).toBeGreaterThan(10);
  for (const step of steps) {
    const [command = '', ...output] = step.split('\n');
    const check = async () => expect(await run(localize(command)), command).toBe(output.join('\n'));
    // As the guide says, a read is repeated until the member is up.
    await (/^deploy|^for|POST/.test(command)
      ? check()
      : vi.waitFor(check, { timeout: 120_000, interval: 200 }));
  }
}, 600_000);
