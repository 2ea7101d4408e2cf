import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { initCommand } from './checker/init/handler.js';
import { program } from './program.js';

const synod = program(() => {}, true);
const visible = synod.createHelp().visibleCommands(synod);

/** The help of a command, as a terminal of this width shows it. */
function helpOf(command: Command, width: number): string {
  let text = '';
  command
    .configureOutput({ getOutHelpWidth: () => width, writeOut: (written) => (text += written) })
    .outputHelp();
  return text;
}

const examplesIn = (help: string): readonly string[] =>
  help
    .split(/^Examples?:$/m)
    .slice(1)
    .flatMap((part) =>
      Array.from(part.matchAll(/^ {2}(?:source <\()?synod (.*?)(?:\)| \|.*)?$/gm), ([, rest = '']) => rest),
    );

afterEach(() => {
  vi.restoreAllMocks();
});

describe('the help', () => {
  it('begins with what most people need, and says where the others are', () => {
    const [few, all] = [program(() => {}), synod].map((one) => helpOf(one, 80)) as [string, string];
    expect(few).toContain('"synod help --all"');
    expect(few).not.toMatch(/^ {2}valence /m);
    expect(all).toMatch(/^ {2}valence /m);
    expect(few.match(/^ {2}[a-z]+ {2,}/gm)?.length).toBeLessThan(26);
    expect(few).toMatch(/^ {2}validate /m);
  });

  it('proposes all of them to who mistypes one', async () => {
    const mistyped = program(() => {}).parseAsync(['certificat'], { from: 'user' });
    await expect(mistyped).rejects.toThrow('Did you mean certificate?');
  });

  it.each(visible.filter((command) => command.name() !== 'help'))(
    'of $_name has a summary, and an example that the command takes',
    async (command) => {
      expect(command.summary()).toMatch(/^[a-z].*[^.]$/);
      expect(command.helpGroup()).toMatch(/^(?:For |Help:)/);
      const examples = examplesIn(helpOf(command, 80));
      expect(examples).not.toEqual([]);
      for (const example of examples) {
        const taken = vi.fn<(name: string) => void>();
        const fresh = program(() => {});
        for (const each of fresh.commands)
          for (const one of [each, ...each.commands]) one.action(() => taken(each.name()));
        const words = Array.from(
          example.matchAll(/'([^']*)'|(\S+)/g),
          ([, quoted, plain]) => quoted ?? plain,
        );
        await fresh.parseAsync(words as string[], { from: 'user' });
        expect(taken).toHaveBeenCalledExactlyOnceWith(command.name());
      }
    },
  );

  it.each([synod, ...visible])(
    'of $_name fits 60 columns, and names no file of the repository',
    (command) => {
      const help = helpOf(command, 60);
      const lines = help.split(/^Examples?:$/m)[0]?.split('\n') ?? [];
      expect(lines.filter((line) => line.length > 60)).toEqual([]);
      expect(help.replace(/^Manual: .*$/m, '')).not.toMatch(/\b(?:docs|specs|traces|tools|packages)\//);
    },
  );
});

describe('the examples', () => {
  it('name specifications that "synod init" writes', () => {
    const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-examples-'));
    try {
      vi.spyOn(console, 'log').mockReturnValue();
      initCommand('synod', folder);
      const words = [synod, ...visible].flatMap((command) =>
        examplesIn(helpOf(command, 80)).flatMap((example) => example.split(' ')),
      );
      const named = words.filter((word) => /\.(?:tla|cfg)$/.test(word));
      expect(named.length).toBeGreaterThan(5);
      expect(named.filter((file) => !existsSync(join(folder, file)))).toEqual([]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

it('the usage of ledger says that it takes a folder or --trial', () => {
  const help = visible.find((command) => command.name() === 'ledger')?.helpInformation();
  expect(help).toMatch(/^Usage: synod ledger \[options\] <folder>\n {7}synod ledger --trial \[options\]\n\n/);
});

describe('synod kv', () => {
  it('lists --base64 where there are values, and accepts it everywhere', () => {
    const commands = visible.find((command) => command.name() === 'kv')?.commands ?? [];
    expect(commands.filter(({ options }) => !options.some(({ long }) => long === '--base64'))).toEqual([]);
    const silent = commands.filter((command) => !helpOf(command, 80).includes('--base64'));
    expect(silent.map((command) => command.name())).toEqual(['delete', 'compact', 'quota']);
  });
});

describe('a cfg file of TLC', () => {
  it('is named with --cfg or --config in each command that takes one', () => {
    const takes = (option: string): readonly string[] =>
      visible.filter(({ options }) => options.some(({ long }) => long === option)).map((one) => one.name());
    const ofClusters = new Set('backup lock member node propose query restore serve status'.split(' '));
    expect(takes('--cfg')).toEqual(takes('--config').filter((name) => !ofClusters.has(name)));
    expect(takes('--cfg').length).toBeGreaterThan(5);
  });
});

describe('an option that has a new name', () => {
  it.each([
    ['history x', '--object queue', '--model queue'],
    ['graph x', '--tlc-output run.txt', '--log run.txt'],
    ['validate x', '--tlc-output run.txt', '--log run.txt'],
    ['check', '--tlc', '--live'],
    ['certificate', '--tlc', '--live'],
    ['export', '--compare', '--check'],
    ['ledger x', '--verify', '--check'],
  ])('has the same value with both, in synod %s', async (call, now, earlier) => {
    const values: unknown[] = [];
    for (const option of [now, earlier]) {
      const fresh = program(() => {});
      for (const each of fresh.commands) each.action(() => void values.push(each.opts()));
      await fresh.parseAsync(`${call} ${option}`.split(' '), { from: 'user' });
    }
    expect(values[0]).toEqual(values[1]);
    expect(Object.values(values[0] as object)).toContain(now.split(' ')[1] ?? true);
    const help = helpOf(visible.find((one) => one.name() === call.split(' ')[0]) as Command, 100);
    expect(help).toMatch(new RegExp(`^ {2}${now.split(' ')[0]} `, 'm'));
    expect(help).not.toMatch(new RegExp(`^ {2}.*${earlier.split(' ')[0]}[, ].*  `, 'm'));
  });
});

describe('the completion of a shell', () => {
  it('can be read twice by bash, as when its start file is read again', async () => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    await program(() => {}).parseAsync(['completion', 'bash'], { from: 'user' });
    const script = log.mock.calls.join('\n');
    const { status, stderr } = spawnSync('bash', ['--norc'], {
      input: `${script}\n${script}`,
      encoding: 'utf8',
    });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(script).toContain('__synod_complete');
  });

  it.each([
    [['vali'], ['validate', ':4']],
    [
      ['validate', '--shr'],
      ['--shrink', ':4'],
    ],
    [
      ['drive', '--cover', ''],
      ['actions', 'states', 'steps', ':4'],
    ],
    // No name that we know: the shell offers files.
    [['validate', 'trace'], [':0']],
  ])('has for %j the words %j', async (words, expected) => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    await program(() => {}).parseAsync(['complete', '--', ...words], { from: 'user' });
    const [printed = ''] = log.mock.lastCall ?? [];
    expect(
      String(printed)
        .split('\n')
        .map((line) => line.split('\t')[0]),
    ).toEqual(expected);
  });
});
