import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import type { Command } from 'commander';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { initCommand } from './checker/init/handler.js';
import { summaries } from './command-table.js';
import { program } from './program.js';

const synod = program(() => {}, true);
const visible = synod.createHelp().visibleCommands(synod);

/** Renders a command's help for a terminal of the given width. */
function renderHelp(command: Command, width: number): string {
  let text = '';
  command
    .configureOutput({ getOutHelpWidth: () => width, writeOut: (written) => (text += written) })
    .outputHelp();
  return text;
}

const findExamples = (help: string): readonly string[] =>
  help
    .split(/^Examples?:$/m)
    .slice(1)
    .flatMap((part) =>
      Array.from(part.matchAll(/^ {2}(?:source <\()?synod (.*?)(?:\)| \|.*)?$/gm), ([, rest = '']) => rest),
    );

afterEach(() => {
  vi.restoreAllMocks();
});

describe('help', () => {
  it('lists the common commands and says how to list the rest', () => {
    const [short, all] = [program(() => {}), synod].map((cmd) => renderHelp(cmd, 80)) as [string, string];
    expect(short).toContain('"synod help --all"');
    expect(short).not.toMatch(/^ {2}valence /m);
    expect(all).toMatch(/^ {2}valence /m);
    expect(short.split('\n').length).toBeLessThanOrEqual(24);
    expect(/^ {2}(\w+)/m.exec(short)?.[1]).toBe('check');
  });

  it('suggests advanced commands for a typo too', async () => {
    const mistyped = program(() => {}).parseAsync(['valenc'], { from: 'user' });
    await expect(mistyped).rejects.toThrow('Did you mean valence?');
  });

  it.each(visible.filter((command) => command.name() !== 'help'))(
    'for $_name has a summary and valid examples',
    async (command) => {
      expect(command.summary()).toMatch(/^[a-z].*[^.]$/);
      expect(Object.keys(summaries)).toContain(command.helpGroup());
      const examples = findExamples(renderHelp(command, 80));
      expect(examples).not.toEqual([]);
      // A command replaces its report files before its action runs.
      const cwd = process.cwd();
      process.chdir(temporaryDir());
      onTestFinished(() => process.chdir(cwd));
      for (const example of examples) {
        const invoked = vi.fn<(name: string) => void>();
        const fresh = program(() => {});
        for (const subcommand of fresh.commands)
          for (const cmd of [subcommand, ...subcommand.commands])
            cmd.action(() => invoked(subcommand.name()));
        const words = Array.from(
          example.matchAll(/'([^']*)'|(\S+)/g),
          ([, quoted, plain]) => quoted ?? plain,
        );
        await fresh.parseAsync(words as string[], { from: 'user' });
        const expected = command.name() === 'check' ? /^(?:check|explore|validate)$/ : `^${command.name()}$`;
        expect(invoked).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(expected));
      }
    },
  );

  it.each([synod, ...visible])(
    'for $_name fits in 60 columns and mentions no repository paths',
    (command) => {
      const help = renderHelp(command, 60);
      const lines = help.split(/^Examples?:$/m)[0]?.split('\n') ?? [];
      expect(lines.filter((line) => line.length > 60)).toEqual([]);
      expect(help.replace(/^Manual: .*$/m, '')).not.toMatch(/\b(?:docs|specs|traces|tools|packages)\//);
    },
  );
});

describe('help examples', () => {
  it('name specifications that "synod init" writes', () => {
    const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-examples-'));
    try {
      vi.spyOn(console, 'log').mockReturnValue();
      initCommand('synod', dir);
      // `init` writes no PlusCal.
      const words = [synod, ...visible]
        .filter((command) => command.name() !== 'translate')
        .flatMap((command) => findExamples(renderHelp(command, 80)).flatMap((example) => example.split(' ')));
      const named = words.filter((word) => /\.(?:tla|cfg)$/.test(word));
      expect(named.length).toBeGreaterThan(5);
      expect(named.filter((file) => !existsSync(join(dir, file)))).toEqual([]);
    } finally {
      rmSync(dir, { recursive: true });
    }
  });
});

describe('synod kv', () => {
  it('accepts --base64 in every subcommand, and shows it in the help of those that handle values', () => {
    const commands = visible.find((command) => command.name() === 'kv')?.commands ?? [];
    expect(commands.filter(({ options }) => !options.some(({ long }) => long === '--base64'))).toEqual([]);
    const unlisted = commands.filter((command) => !renderHelp(command, 80).includes('--base64'));
    expect(unlisted.map((command) => command.name())).toEqual(['delete', 'compact', 'quota']);
  });
});

describe('a TLC cfg file', () => {
  it('can be given as --cfg or --config in every command that takes one', () => {
    const commandsWith = (option: string): readonly string[] =>
      visible.filter(({ options }) => options.some(({ long }) => long === option)).map((cmd) => cmd.name());
    const clusterCommands = new Set(
      'backup import-etcd lock member node propose query restore serve status'.split(' '),
    );
    expect(commandsWith('--cfg')).toEqual(
      commandsWith('--config').filter((name) => !clusterCommands.has(name)),
    );
    expect(commandsWith('--cfg').length).toBeGreaterThan(5);
  });
});

describe('shell completion', () => {
  it('can be sourced twice by bash', async () => {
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
    // No name matches, so the shell completes file names.
    [['validate', 'trace'], [':0']],
  ])('completes %j to %j', async (words, expected) => {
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
