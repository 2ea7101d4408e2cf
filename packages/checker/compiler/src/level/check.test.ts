import { InputError, parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { accepted, instantiated, preamble, rejected } from '../../test/sany-levels.js';
import { link } from '../resolve/link.js';
import { loadModules } from '../resolve/load-modules.js';
import { checkLevels } from './check.js';

async function check(units: string, cfg = ''): Promise<void> {
  const text = `---- MODULE T ----\n${preamble}${units}\n====`;
  const modules = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : instantiated[name]));
  const config = parseConfig(cfg, 'T.cfg');
  checkLevels(link(modules, 'T', config), config);
}

describe('level checking agrees with SANY', () => {
  it.each(accepted)('accepts %s', async (units) => {
    await expect(check(units)).resolves.toBeUndefined();
  });

  it.each(rejected)('rejects %s', async (units) => {
    const error: unknown = await check(units).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(InputError);
    const { code, place } = error as InputError;
    expect(['tla-level', 'tla-unknown-name', 'tla-syntax']).toContain(code);
    const first = preamble.split('\n').length + 1;
    expect(place).toMatchObject({ file: 'T.tla' });
    expect(place.line).toBeGreaterThanOrEqual(first);
  });
});

describe('a level error', () => {
  it.each([
    [
      "D == x''",
      "the operand of `'` must be at most a state function (level 1), but this is an action (level 2) because of `x'` on line 16 of T.tla",
    ],
    [
      'D == []Act',
      "an action under `[]` must have the form `[A]_v`, but this is an action (level 2) because of `x'` on line 5 of T.tla",
    ],
    [
      'ASSUME Id(x) = 1',
      'an assumption must be a constant expression (level 0), but this is a state function (level 1) because of `x` on line',
    ],
    [
      "D == Pr(x')",
      "argument 1 of `Pr` must be at most a state function (level 1), but this is an action (level 2) because of `x'`",
    ],
    [
      'I == INSTANCE P WITH k <- x, v <- x',
      'the substitution for the constant `k` of P must be at most a constant expression (level 0), but this is a state function (level 1)',
    ],
    [
      'k == x\nv == y\nI == INSTANCE P',
      'the substitution for the constant `k` of P must be at most a constant expression (level 0)',
    ],
    [
      'R(n) == R(n - 1)',
      '`R` is not defined inside its own definition: for recursion, write `RECURSIVE R(_)`',
    ],
    ['D == LET g(n) == g(n - 1) IN g(1)', '`g` is not defined'],
    ['D == LET f(n) == g(n) g(n) == 1 IN f(1)', '`g` is not defined'],
    ['D == LET f(n) == g(n) RECURSIVE g(_) g(n) == 1 IN f(1)', '`g` is not defined'],
    ['D == LET a == LET RECURSIVE g(_) g(n) == 1 IN 1 f(n) == g(n) g(n) == 1 IN f(1)', '`g` is not defined'],
    ['D == LET RECURSIVE g(_) f(n) == h(n) h(n) == 1 g(n) == f(n) IN g(1)', '`h` is not defined'],
    [
      'ASSUME LET RECURSIVE f(_), g(_) f(n) == g(n) g(n) == IF n = 0 THEN x ELSE f(0) IN f(1) = 1',
      'an assumption must be a constant expression (level 0), but this is a state function (level 1)',
    ],
    [
      'ASSUME LET RECURSIVE f(_), g(_) f(n) == IF n = 0 THEN x ELSE g(0) g(n) == f(n) IN g(1) = 1',
      'an assumption must be a constant expression (level 0), but this is a state function (level 1)',
    ],
    [
      'RECURSIVE f(_), g(_), h(_)\nf(n) == IF n = 0 THEN x ELSE g(0)\ng(n) == h(n)\nh(n) == g(n) + f(n)\nASSUME h(1) = 1',
      'an assumption must be a constant expression (level 0), but this is a state function (level 1)',
    ],
    ['D == @', '`@` is allowed only inside EXCEPT'],
  ])('in %s names the rule and the cause', async (units, message) => {
    await expect(check(units)).rejects.toThrow(message);
  });

  it.each([
    ['INIT Act', 'INIT Act must be at most a state function (level 1), but this is an action (level 2)'],
    ['NEXT Sp', 'NEXT Sp must be at most an action (level 2), but this is a temporal formula (level 3)'],
    ['INVARIANT Act', 'INVARIANT Act must be at most a state function'],
    ['CONSTRAINT Act', 'CONSTRAINT Act must be at most a state function'],
    ['ACTION_CONSTRAINT Sp', 'ACTION_CONSTRAINT Sp must be at most an action'],
    ['VIEW Act', 'VIEW Act must be at most a state function'],
    [
      'SYMMETRY State',
      'SYMMETRY State must be at most a constant expression (level 0), but this is a state function (level 1) because of `x`',
    ],
    ['CONSTANT c <- State', 'the override c <- State must be at most a constant'],
  ])('is located in the cfg file: %s', async (cfg, message) => {
    const error: unknown = await check('State == x = 1', cfg).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: 'tla-level', place: { file: 'T.cfg', line: 1 } });
    expect((error as InputError).message).toContain(message);
  });

  it('is not reported if every formula in the cfg file has a valid level', async () => {
    const cfg =
      'INIT State\nNEXT Act\nINVARIANT State\nCONSTRAINT State\nACTION_CONSTRAINT Act\nVIEW State\nSYMMETRY Same\nPROPERTY Sp\nCONSTANTS c <- Same F <- Id';
    await expect(check('State == x = 1\nSame == {1}', cfg)).resolves.toBeUndefined();
  });
});

describe('the level of an expression', () => {
  it.each([
    ['c + 1', 0],
    ['F(c)', 0],
    ['x = c', 1],
    ['ENABLED Act', 1],
    ['{i \\in 1..3 : i = x}', 1],
    ["LET a == x IN a'", 2],
    ['UNCHANGED c', 2],
    ['[Act]_x', 2],
    ['HO2(LAMBDA a : Id(a), y)', 1],
    ['fact[3]', 0],
    ['Sum({1})', 1],
    ['Sp', 3],
    ['WF_x(Act)', 3],
  ])('%s is %i', async (text, level) => {
    const units = `fact[i \\in 0..3] == IF i = 0 THEN 1 ELSE i * fact[i - 1]
RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN x ELSE LET e == CHOOSE e \\in S : TRUE IN e + Sum(S \\ {e})
D == ${text}`;
    const found = await check(units, 'SYMMETRY D').then(
      () => 0,
      (error: Error) => Number(/this is .* \(level (\d)\)/.exec(error.message)?.[1]),
    );
    expect(found).toBe(level);
  });

  it('is inferred through 40 nested cycles of operators', async () => {
    const names = Array.from({ length: 40 }, (_, index) => `f${index}`);
    const call = (index) => (index in names ? `${names[index]}(n - 1)` : index < 0 ? '0' : 'x');
    const units = [
      `RECURSIVE ${names.map((name) => `${name}(_)`).join(', ')}`,
      ...names.map((name, index) => `${name}(n) == ${call(index - 1)} + ${call(index + 1)}`),
      'D == f0(1)',
    ];
    await expect(check(units.join('\n'), 'SYMMETRY D')).rejects.toThrow('(level 1)');
  });

  it('is inferred for a recursive higher-order operator', async () => {
    await expect(
      check(`RECURSIVE Fold(_, _, _)
Fold(Op(_, _), base, S) == IF S = {} THEN base ELSE LET e == CHOOSE e \\in S : TRUE IN Op(e, Fold(Op, base, S \\ {e}))
D == Fold(+, x, {1}) = 2
E == D'
G == Fold(LAMBDA a, b : a + b, x', {1}) = 2`),
    ).resolves.toBeUndefined();
  });
});
