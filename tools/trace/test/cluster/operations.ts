import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, settled, startProcess, type TestProcess, temporaryDir } from '@synod/testing';
import { baseEnv, main, type Run, synod } from '../synod.js';
import { memberAt, start } from './nodes.js';

/** A section of a guide in docs/store ("the page"), with its steps in order. */
export interface Section {
  readonly heading: string;
  readonly steps: readonly Step[];
}

/** A command on the page, or an event that occurs before the next command. */
export type Step =
  | {
      readonly type: 'command';
      readonly line: string;
      /** The member on whose machine the command runs, if the page specifies one. */
      readonly on: string | undefined;
      /** The output shown on the page, if any. */
      readonly shown: string | undefined;
    }
  /** These machines are lost, together with their disks. */
  | { readonly type: 'lost'; readonly members: readonly string[] };

/**
 * Parses the sections of a page that contain commands.
 *
 * - ` ```sh `: each line is a command that must succeed. With ` ```sh a3 `, it runs on the machine of a3.
 * - ` ```console `: lines that start with `$ ` are commands, and the rest is their output. `…` matches any lines.
 * - ` ```shell `: not run, because it needs root or tools that may be missing.
 * - `<!-- lost: a2 a3 -->`: these machines are lost before the next command. Readers do not see this marker.
 */
export function parseSections(page: string): readonly Section[] {
  return page
    .split(/^(?=##+ )/m)
    .map((text) => ({ heading: /^#+ (.*)/.exec(text)?.[1] ?? '', steps: parseSteps(text) }))
    .filter(({ steps }) => steps.length > 0);
}

function parseSteps(text: string): readonly Step[] {
  const blocks = text.matchAll(/^```(sh|console)(?: (\w+))?\n(.*?)^```$|^<!-- lost: (.*?) -->$/gms);
  return Array.from(blocks).flatMap(([, language, on, content = '', lost]): readonly Step[] => {
    if (lost !== undefined) return [{ type: 'lost', members: lost.split(' ') }];
    const joined = content.replaceAll(/\\\n\s*/g, '');
    if (language === 'sh')
      return joined
        .split('\n')
        .map((line) => line.replace(/(?:^|\s+)#.*/, ''))
        .filter((line) => line !== '')
        .map((line) => ({ type: 'command', line, on, shown: undefined }));
    return Array.from(joined.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm), ([, line = '', shown = '']) => ({
      type: 'command',
      line,
      on,
      shown,
    }));
  });
}

export interface StepResult {
  readonly status: number;
  readonly output: string;
}

/** Emulates the page's machines in a local directory. */
export interface Machines {
  /** Runs a step. @returns its output, translated to the page's addresses */
  run(step: Step): Promise<StepResult>;
}

/** Starts the page's three members, and reserves ports for a fourth at 10.0.0.4:7501. */
export async function startMachines(): Promise<Machines> {
  const dir = temporaryDir();
  // A member serves health and metrics 100 above its own port.
  const ports = await freePorts(4, [100]);
  const address = (id: string): string => `127.0.0.1:${ports[Number(id.slice(1)) - 1]}`;
  const members = Object.fromEntries(['a1', 'a2', 'a3'].map((id) => [id, address(id)]));
  const config = join(dir, 'synod.json');
  writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data: 'data/{id}' }));
  const running = new Map<string, TestProcess>();
  const serve = async (id: string, args: readonly string[]): Promise<string> => {
    const member = start(['serve', ...args, '--id', id, '--log-level', 'error'], { cwd: dir });
    running.set(id, member);
    const firstLine = await member.firstLine;
    if (firstLine === '') throw new Error((await member.exited).stderr);
    return `${firstLine}\n`;
  };
  const configArgs = ['--config', config];
  await Promise.all(Object.keys(members).map((id) => serve(id, configArgs)));
  await settled(Object.keys(members).map((id) => memberAt(address(id))));

  /** Translates the page's addresses and directories to local ones. */
  const toLocal = (text: string): string =>
    text
      .replaceAll('127.0.0.1:7504', address('a4'))
      .replaceAll(/\b10\.0\.0\.(\d):7501\b/g, (_, index: string) => address(`a${index}`))
      .replaceAll(
        /\b127\.0\.0\.1:760(\d)\b/g,
        (_, index: string) => `127.0.0.1:${(ports[Number(index) - 1] ?? 0) + 100}`,
      )
      .replaceAll('/var/lib/synod/', `${dir}/data/`)
      .replaceAll('/etc/synod/', `${dir}/`);
  const toPage = (text: string): string =>
    ports
      .reduce(
        (result, port, index) =>
          result
            .replaceAll(`127.0.0.1:${port + 100}`, `127.0.0.1:760${index + 1}`)
            .replaceAll(`127.0.0.1:${port}`, `10.0.0.${index + 1}:7501`),
        text,
      )
      .replaceAll(`${dir}/data/`, '/var/lib/synod/')
      .replaceAll(`${dir}/`, '/etc/synod/');

  return {
    async run(step) {
      if (step.type === 'lost') {
        for (const id of step.members) {
          await running.get(id)?.stop();
          rmSync(join(dir, 'data', id), { recursive: true, force: true });
        }
        return { status: 0, output: '' };
      }
      const { on = 'a1' } = step;
      const line = toLocal(step.line).replace(/^sudo /, '');
      const [, verb] = /^systemctl (start|stop|restart) synod$/.exec(line) ?? [];
      if (verb !== undefined) {
        if (verb !== 'start') await running.get(on)?.stop('SIGTERM');
        return { status: 0, output: verb === 'stop' ? '' : toPage(await serve(on, configArgs)) };
      }
      const [, args] = /^synod serve (.*)$/.exec(line) ?? [];
      if (args !== undefined) {
        // The server keeps running, as it would in a separate terminal.
        const [, id = on] = /--id (\w+)/.exec(args) ?? [];
        return { status: 0, output: toPage(await serve(id, args.replace(/ ?--id \w+/, '').split(' '))) };
      }
      const { status, output } = await shell(line, dir, Object.keys(members).map(address));
      return { status, output: toPage(output) };
    },
  };
}

/** Runs a command line. Without `--config`, clients connect to these members instead of the default addresses. */
function shell(line: string, cwd: string, endpoints: readonly string[]): Promise<StepResult> {
  const clientEnv = { NO_COLOR: '1', SYNOD_ENDPOINTS: endpoints.join(',') };
  const [, words] = /^synod ([\w\s.:/-]+)$/.exec(line) ?? [];
  // The line needs no shell, so run it in this process, which is faster than spawning one.
  if (words !== undefined)
    return synod(words.trim().split(/\s+/), { cwd, env: clientEnv }).then(toStepResult);
  const env = { ...baseEnv, ...clientEnv };
  const script = `exec 2>&1\nsynod() { "${process.execPath}" "${main}" "$@"; }\n${line}`;
  return startProcess('sh', ['-c', script], { cwd, env }).exited.then(toStepResult);
}

function toStepResult({ status, stdout, stderr }: Run): StepResult {
  return { status: status ?? -1, output: `${stdout}${stderr}` };
}

/** Normalizes the parts of the output that vary between runs: numbers, units and column widths. */
function normalize(text: string): readonly string[] {
  return text
    .replaceAll(/\d[\d.,:]*(?: ?(?:ms|s|min|h|days?|bytes|[kMGT]B)\b)?/g, '0')
    .replaceAll(/ +/g, ' ')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** The expected transcript of a step: the output on the page, or success. */
export function expectedTranscript(step: Step): string {
  if (step.type === 'lost') return '';
  return `$ ${step.line}\n${step.shown ?? 'exit code 0'}`;
}

/** The actual transcript of a step. If only numbers differ, it equals the expected one. */
export function actualTranscript(step: Step, { status, output }: StepResult): string {
  if (step.type === 'lost') return '';
  if (step.shown === undefined) return `$ ${step.line}\n${status === 0 ? '' : output}exit code ${status}`;
  return `$ ${step.line}\n${matchesPage(step.shown, output) ? step.shown : output}`;
}

/**
 * A line with only `…` matches any lines. Without one, line order is ignored, because the leader varies between runs.
 */
function matchesPage(shown: string, printed: string): boolean {
  if (!shown.includes('…'))
    return normalize(shown).toSorted().join('\n') === normalize(printed).toSorted().join('\n');
  const parts = normalize(shown).map((line) =>
    line === '…' ? '(?:.*\n)*' : `${line.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)}\n`,
  );
  return new RegExp(`^${parts.join('')}$`).test(
    normalize(printed)
      .map((line) => `${line}\n`)
      .join(''),
  );
}
