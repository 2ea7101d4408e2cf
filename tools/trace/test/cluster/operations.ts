import { spawn } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../src/cluster/local/ports.js';
import { baseEnv, main, type Run, synod } from '../synod.js';
import { type SynodProcess, start } from './nodes.js';

/** The commands of a part of the page, in their order. */
export interface Part {
  readonly heading: string;
  readonly steps: readonly Step[];
}

/** A command that the page shows, or what has happened before the next one. */
export type Step =
  | {
      readonly type: 'command';
      readonly line: string;
      /** The member whose machine it is run on, if that matters. */
      readonly on: string | undefined;
      /** The output that the page shows, if it shows any. */
      readonly shown: string | undefined;
    }
  /** These machines are gone, with their disks. */
  | { readonly type: 'lost'; readonly members: readonly string[] };

/**
 * Reads the parts of a page that have commands.
 *
 * - ` ```sh `: each line is a command, which must succeed. ` ```sh a3 `: it is run on the machine of a3.
 * - ` ```console `: lines that begin with `$ ` are commands, and the others their output. `…` stands for any lines.
 * - ` ```shell ` is for root, or for what not every machine has: it is not run.
 * - `<!-- lost: a2 a3 -->`: these machines are gone when the next command is run. Readers do not see it.
 */
export function partsOf(page: string): readonly Part[] {
  return page
    .split(/^(?=##+ )/m)
    .map((text) => ({ heading: /^#+ (.*)/.exec(text)?.[1] ?? '', steps: stepsIn(text) }))
    .filter(({ steps }) => steps.length > 0);
}

function stepsIn(text: string): readonly Step[] {
  const found = text.matchAll(/^```(sh|console)(?: (\w+))?\n(.*?)^```$|^<!-- lost: (.*?) -->$/gms);
  return Array.from(found).flatMap(([, language, on, content = '', lost]): readonly Step[] => {
    if (lost !== undefined) return [{ type: 'lost', members: lost.split(' ') }];
    const whole = content.replaceAll(/\\\n\s*/g, '');
    if (language === 'sh')
      return whole
        .split('\n')
        .map((line) => line.replace(/(?:^|\s+)#.*/, ''))
        .filter((line) => line !== '')
        .map((line) => ({ type: 'command', line, on, shown: undefined }));
    return Array.from(whole.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm), ([, line = '', shown = '']) => ({
      type: 'command',
      line,
      on,
      shown,
    }));
  });
}

export interface Done {
  readonly status: number;
  readonly output: string;
}

/** The machines of the page, in one folder of this one. */
export interface Machines {
  /** Does a step. @returns what the command printed, with the addresses of the page */
  run(step: Step): Promise<Done>;
  stop(): Promise<void>;
}

/** Starts the three members of the page. There is room for a fourth, at the address 10.0.0.4:7501. */
export async function machines(): Promise<Machines> {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-operations-'));
  const ports = await portsFor(4);
  const address = (id: string): string => `127.0.0.1:${ports[Number(id.slice(1)) - 1]}`;
  const members = Object.fromEntries(['a1', 'a2', 'a3'].map((id) => [id, address(id)]));
  const config = join(folder, 'synod.json');
  writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data: 'data/{id}' }));
  const running = new Map<string, SynodProcess>();
  const end = async (id: string, signal: NodeJS.Signals): Promise<void> => {
    running.get(id)?.child.kill(signal);
    await running.get(id)?.exited;
    running.delete(id);
  };
  const serve = async (id: string, args: readonly string[]): Promise<string> => {
    const member = start(['serve', ...args, '--id', id, '--log-level', 'error'], folder);
    running.set(id, member);
    const said = await member.firstLine;
    if (said === '') throw new Error((await member.exited).stderr);
    return `${said}\n`;
  };
  const own = ['--config', config];
  await Promise.all(Object.keys(members).map((id) => serve(id, own)));
  // They have met, and there is a leader.
  await shell(`synod kv range --config ${config}`, folder, []);

  /** The page has the addresses and folders of real machines. */
  const here = (text: string): string =>
    text
      .replaceAll(/\b10\.0\.0\.(\d):7501\b/g, (_, at: string) => address(`a${at}`))
      .replaceAll(
        /\b127\.0\.0\.1:760(\d)\b/g,
        (_, at: string) => `127.0.0.1:${(ports[Number(at) - 1] ?? 0) + 100}`,
      )
      .replaceAll('/var/lib/synod/', `${folder}/data/`)
      .replaceAll('/etc/synod/', `${folder}/`);
  const there = (text: string): string =>
    ports
      .reduce(
        (told, port, at) =>
          told
            .replaceAll(`127.0.0.1:${port + 100}`, `127.0.0.1:760${at + 1}`)
            .replaceAll(`127.0.0.1:${port}`, `10.0.0.${at + 1}:7501`),
        text,
      )
      .replaceAll(`${folder}/data/`, '/var/lib/synod/')
      .replaceAll(`${folder}/`, '/etc/synod/');

  return {
    async run(step) {
      if (step.type === 'lost') {
        for (const id of step.members) {
          await end(id, 'SIGKILL');
          rmSync(join(folder, 'data', id), { recursive: true, force: true });
        }
        return { status: 0, output: '' };
      }
      const { on = 'a1' } = step;
      const line = here(step.line).replace(/^sudo /, '');
      const [, work] = /^systemctl (start|stop|restart) synod$/.exec(line) ?? [];
      if (work !== undefined) {
        if (work !== 'start') await end(on, 'SIGTERM');
        return { status: 0, output: work === 'stop' ? '' : there(await serve(on, own)) };
      }
      const [, args] = /^synod serve (.*)$/.exec(line) ?? [];
      if (args !== undefined) {
        // It runs on, as it does in a terminal of its own.
        const [, id = on] = /--id (\w+)/.exec(args) ?? [];
        return { status: 0, output: there(await serve(id, args.replace(/ ?--id \w+/, '').split(' '))) };
      }
      const { status, output } = await shell(line, folder, Object.keys(members).map(address));
      return { status, output: there(output) };
    },
    async stop() {
      await Promise.all(Array.from(running.keys(), (id) => end(id, 'SIGTERM')));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Runs a command line. Without `--config`, clients go to the members, and not to the usual addresses. */
function shell(line: string, cwd: string, endpoints: readonly string[]): Promise<Done> {
  const own = { NO_COLOR: '1', SYNOD_ENDPOINTS: endpoints.join(',') };
  const [, words] = /^synod ([\w\s.:/-]+)$/.exec(line) ?? [];
  // Nothing there is for a shell, and a process of its own would take longer than the work.
  if (words !== undefined) return synod(words.trim().split(/\s+/), { cwd, env: own }).then(doneOf);
  const env = { ...process.env, ...baseEnv, ...own };
  const script = `exec 2>&1\nsynod() { "${process.execPath}" "${main}" "$@"; }\n${line}`;
  const child = spawn('sh', ['-c', script], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('close', (status) => resolve({ status: status ?? -1, output }));
  });
}

function doneOf({ status, stdout, stderr }: Run): Done {
  return { status: status ?? -1, output: `${stdout}${stderr}` };
}

/** Ports for members. Health and metrics are a hundred ports further. */
async function portsFor(count: number): Promise<readonly number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const [port = 0] = await freePorts(1);
    const isTaken = ports.some((other) => [port - 100, port, port + 100].includes(other));
    if (!isTaken && port < 65_436 && (await isFree(port + 100))) ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}

/** A text without what differs from run to run: numbers, units, and the width of columns. */
function shapeOf(text: string): readonly string[] {
  return text
    .replaceAll(/\d[\d.,:]*(?: ?(?:ms|s|min|h|days?|bytes|[kMGT]B)\b)?/g, '0')
    .replaceAll(/ +/g, ' ')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** The page's word for a step: what it shows, or that the command succeeds. */
export function asPromised(step: Step): string {
  if (step.type === 'lost') return '';
  return `$ ${step.line}\n${step.shown ?? 'exit code 0'}`;
}

/** The same for what has come of it. Where only numbers differ, it is what the page shows. */
export function asShown(step: Step, { status, output }: Done): string {
  if (step.type === 'lost') return '';
  if (step.shown === undefined) return `$ ${step.line}\n${status === 0 ? '' : output}exit code ${status}`;
  return `$ ${step.line}\n${isAlike(step.shown, output) ? step.shown : output}`;
}

/** `…` in a line of its own stands for any lines. Without it the order of lines is free: another member may lead each time. */
function isAlike(shown: string, printed: string): boolean {
  if (!shown.includes('…'))
    return shapeOf(shown).toSorted().join('\n') === shapeOf(printed).toSorted().join('\n');
  const parts = shapeOf(shown).map((line) =>
    line === '…' ? '(?:.*\n)*' : `${line.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)}\n`,
  );
  return new RegExp(`^${parts.join('')}$`).test(
    shapeOf(printed)
      .map((line) => `${line}\n`)
      .join(''),
  );
}
