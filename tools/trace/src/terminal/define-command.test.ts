import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { applyHelpText } from './define-command.js';

describe('an option marked "(formerly --name)"', () => {
  const define = (): Command =>
    applyHelpText(
      new Command().exitOverride().configureOutput({ writeErr: () => {} }),
      '--decision-timeout <seconds>  time allowed for a decision (formerly --bound)',
      { 'decision-timeout': (option) => option.default(10) },
    );
  const parse = (...args: string[]): object => define().parse(args, { from: 'user' }).opts();

  it.each(['--decision-timeout', '--bound'])('is parsed and validated as %s', (flag) => {
    expect(parse(flag, '7')).toEqual({ decisionTimeout: 7 });
    expect(parse(`${flag}=7`)).toEqual({ decisionTimeout: 7 });
    expect(() => parse(flag, 'soon')).toThrow('--decision-timeout');
  });

  it('keeps its default', () => {
    expect(parse()).toEqual({ decisionTimeout: 10 });
  });

  it('appears in the help only under its new name', () => {
    const help = define().helpInformation();
    expect(help).toContain('--decision-timeout');
    expect(help).not.toContain('--bound');
  });
});
