import { describe, expect, test } from 'vitest';
import { failure, fixture } from '../../test/fixture.js';
import {
  assertExactExport,
  type Config,
  formatError,
  InputError,
  key,
  parseConfig,
  set,
  type TlaValue,
} from '../index.js';
import { configValue } from './constants.js';

const constants = (config: Config): Record<string, string> =>
  Object.fromEntries(Object.entries(config.constants).map(([name, value]) => [name, key(value)]));

function check(name: string): Promise<unknown> {
  return failure(() => assertExactExport(parseConfig(fixture(`${name}.cfg`), name)));
}

describe('parseConfig', () => {
  test('parses every kind of section', () => {
    const config = parseConfig(
      `(* A model (* of two *)
          acceptors *)
       CONSTANTS  Value = {v1, v2}   \\* "not a string
         Acceptor = {a1, a2} Quorum = {{a1, a2}}
         None = None  Name = "a \\\\* b (* c"  Max = 3
         Nat <- SmallNat
         Send <- [Net] Broadcast
       CONSTANT Flag = TRUE
       SPECIFICATION Spec
       INVARIANT TypeOK
       INVARIANTS Inv  Agreement
       PROPERTIES Live
       PROPERTY Safe
       CONSTRAINT Small
       ACTION_CONSTRAINTS NoReset
       SYMMETRY Perms VIEW vw ALIAS Al POSTCONDITION Post
       CHECK_DEADLOCK FALSE`,
      'MC.cfg',
    );
    expect(constants(config)).toEqual({
      Value: '{v1, v2}',
      Acceptor: '{a1, a2}',
      Quorum: '{{a1, a2}}',
      None: 'None',
      Name: '"a \\\\\\\\* b (* c"',
      Max: '3',
      Flag: 'TRUE',
    });
    expect(config.substitutions).toEqual([
      {
        constant: 'Nat',
        operator: 'SmallNat',
        module: undefined,
        place: { file: 'MC.cfg', line: 6, column: 10 },
      },
      {
        constant: 'Send',
        operator: 'Broadcast',
        module: 'Net',
        place: { file: 'MC.cfg', line: 7, column: 10 },
      },
    ]);
    expect(config).toMatchObject({
      specification: 'Spec',
      init: undefined,
      next: undefined,
      invariants: ['TypeOK', 'Inv', 'Agreement'],
      properties: ['Live', 'Safe'],
      constraints: ['Small'],
      actionConstraints: ['NoReset'],
      symmetry: 'Perms',
      view: 'vw',
      alias: 'Al',
      postcondition: 'Post',
      checkDeadlock: false,
    });
    expect(config.places.get('Agreement')).toEqual({ file: 'MC.cfg', line: 11, column: 24 });
    expect(config.places.get('Acceptor')).toEqual({ file: 'MC.cfg', line: 4, column: 10 });
  });

  test('parses INIT and NEXT, and checks for deadlock by default', () => {
    expect(parseConfig('INIT Init NEXT Next')).toMatchObject({
      init: 'Init',
      next: 'Next',
      checkDeadlock: true,
    });
    expect(parseConfig('').constants).toEqual({});
  });

  test('accepts CRLF line endings and a byte-order mark', () => {
    const text = '\ufeffCONSTANT X = 2147483647\r\nSPECIFICATION Spec\r\n';
    expect(parseConfig(text)).toMatchObject({ constants: { X: 2147483647 }, specification: 'Spec' });
    expect(parseConfig(text)).toEqual(parseConfig(text.slice(1)));
  });

  test.each(['ConL', 'ConS', 'ConV', 'Lab', 'Val'])('parses %s.cfg', (name) => {
    const config = parseConfig(fixture(`${name}.cfg`), `${name}.cfg`);
    expect(config).toMatchObject({ specification: 'Spec', checkDeadlock: false });
    expect(constants(config)['P']).toBe('{p1, p2}');
    expect([config.symmetry, config.view]).toEqual([
      name === 'ConS' ? 'Sym' : undefined,
      name === 'ConV' ? 'Vw' : undefined,
    ]);
  });

  test('assertExactExport rejects SYMMETRY and VIEW', async () => {
    expect(await check('ConL')).toBeUndefined();
    expect(formatError((await check('ConS')) as InputError)).toBe(
      'ConS:6:10: SYMMETRY Sym merges distinct states, so the state graph would not be exact. Export without it.',
    );
    expect(formatError((await check('ConV')) as InputError)).toMatch(/^ConV:6:6: VIEW Vw merges /u);
  });

  // The expected values are those that TLC 2.18 shows with PrintT.
  test.each([
    ['X = "a\\"b\\\\n"', '"a\\\\\\"b\\\\\\\\n"'],
    ['X = "a\tb \u201c"', '"a\\tb \u201c"'],
    ['X = 007', '7'],
    ['X = 1a', '1a'],
    ['X = BOOLEAN', 'BOOLEAN'],
    ['X = INIT', 'INIT'],
    ['X = {{a, b}, {}, {c}}', '{{a, b}, {c}, {}}'],
    ['(* a (* b *) *) X \\* c\r = (* d *) 1', '1'],
    ['X <- FALSE', 'FALSE'],
    ['X = 1 CONSTANTS CONSTANT X = 1', '1'],
    // TLC silently ignores everything after these whitespace characters.
    ['\u00a0X\u00a0=\u202f1\f', '1'],
  ])('parses the value in %j', (text, value) => {
    expect(constants(parseConfig(`CONSTANT ${text}\nINIT Init`))).toEqual({ X: value });
    expect(parseConfig(`CONSTANT ${text}\nINIT Init`).init).toBe('Init');
  });

  test('substitutes operator symbols and names in instances', () => {
    const config = parseConfig(
      'CONSTANT + <- Plus \\o <- [M] ++ I ! N = 3 I!J!K<-Two Two <- Three Two <- Three None = [M] NoValue',
    );
    expect(constants(config)).toEqual({ 'I!N': '3' });
    const replaced = config.substitutions.map(({ constant, module, operator }) => [
      constant,
      module,
      operator,
    ]);
    expect(replaced).toEqual([
      ['+', undefined, 'Plus'],
      ['\\o', 'M', '++'],
      ['I!J!K', undefined, 'Two'],
      ['Two', undefined, 'Three'],
      ['None', 'M', 'NoValue'],
    ]);
  });

  test('accepts definitions named like keywords, and several postconditions', () => {
    const config = parseConfig('INIT INIT NEXT NEXT POSTCONDITIONS A B');
    expect(config).toMatchObject({
      init: 'INIT',
      next: 'NEXT',
      postcondition: 'A',
      postconditions: ['A', 'B'],
    });
  });

  test('configValue round-trips the values that a cfg file can express', () => {
    for (const text of ['"a\\"b\\\\n"', '{TRUE, a, {3}}']) {
      expect(configValue(parseConfig(`CONSTANT X = ${text}`).constants['X'] as TlaValue)).toBe(text);
    }
    expect([-1, 2 ** 31, 'a"b', 'a\nb', [1], set([-1])].map(configValue)).toEqual(Array(6).fill(undefined));
  });

  test.each([
    ['X = 1', 'X = 2', 'second'],
    ['X = 1', 'X = "a"', 'second'],
    ['X <- A', 'X <- B', 'second'],
    ['X = 2', 'X <- A', 'second'],
    ['X <- A', 'X = 2', 'first'],
    ['X <- TRUE', 'X = FALSE', 'first'],
    ['X <- A', 'X <- TRUE', 'second'],
    ['X <- [M] A', 'X <- [M] B', 'second'],
  ])('given %s and %s, the %s takes effect, with a warning', (first, second, winner) => {
    const { constants, substitutions, warnings } = parseConfig(`CONSTANT ${first}\n${second}`);
    const used = winner === 'first' ? first : second;
    const singleAssignment = parseConfig(`CONSTANT ${used}`);
    expect(constants).toEqual(singleAssignment.constants);
    expect(substitutions.map((entry) => entry.operator)).toEqual(
      singleAssignment.substitutions.map((entry) => entry.operator),
    );
    expect(warnings).toEqual([
      expect.stringContaining(`\`${used}\` on line ${winner === 'first' ? 1 : 2} overrides`),
    ]);
  });

  test('does not warn about an identical repeated entry', () => {
    expect(parseConfig('CONSTANT X = {1, 2} Y <- A X = {2, 1} Y <- A').warnings).toBeUndefined();
  });

  const noValue =
    'a cfg file allows only non-negative integers, strings, TRUE, FALSE, model values, and sets of these. For any other value, define an operator in the module and write X <- Operator.';

  test.each([
    ['SPEC Spec', '1:1: Expected a cfg keyword, got SPEC. Write SPECIFICATION.'],
    ['CONSTANT X = 1\r  Y 2', '2:5: Expected "=" or "<-" after Y, got 2. Give it a value, as in Y = 3.'],
    [
      'CONSTANT X = {1\nSPECIFICATION Spec',
      '2:1: Expected "," or "}" to close the "{" on line 1, got SPECIFICATION.',
    ],
    ['CONSTANT X =\nINIT Init\nNEXT Next', '1:12: Expected a value after "=". Give it one, as in X = 3.'],
    ['CONSTANT X =\nSPECIFICATION Spec', '1:12: Expected a value after "=". Give it one, as in X = 3.'],
    ['CONSTANT X =\nY = 2', '1:12: Expected a value after "=". Give it one, as in X = 3.'],
    ['CONSTANT X = {1,}', `1:17: Unexpected }: ${noValue}`],
    ['CONSTANT X = -3', `1:14: Unexpected -: ${noValue}`],
    ['CONSTANT X = <<1>>', `1:14: Unexpected <<: ${noValue}`],
    ['CONSTANT X = 1..3', `1:15: Unexpected ..: ${noValue}`],
    ['CONSTANT X =', `1:13: Unexpected end of file: ${noValue}`],
    [
      'CONSTANT X = [M]3',
      '1:17: Expected an operator name, got 3. Write only the names of definitions here, and put formulas and arguments in the module.',
    ],
    [
      'CONSTANT F(1) = 2',
      '1:11: assigning to F(...) is not supported: define an operator in the module and write F <- Operator.',
    ],
    ['CONSTANT X <- [M A', '1:18: Expected "[Module]", got A.'],
    [
      'CONSTANT X <- 5',
      '1:15: Expected an operator name, got 5. "<-" names a definition. To give a value, write X = 5.',
    ],
    [
      'CONSTANT X <- {1}',
      '1:15: Expected an operator name, got {. "<-" names a definition. To give a value, write X = {1}.',
    ],
    ['INIT\nNEXT Next', '2:1: Expected a name after INIT, got NEXT.'],
    ['SPECIFICATION A\nSPECIFICATION B', '2:1: Duplicate SPECIFICATION: TLC allows only one.'],
    ['INVARIANTS A, B', '1:13: Unexpected comma: separate names with whitespace.'],
    [
      'INVARIANT I!A',
      '1:12: Expected an operator name, got !. Write only the names of definitions here, and put formulas and arguments in the module.',
    ],
    ['CHECK_DEADLOCK no', '1:16: Expected TRUE or FALSE, got no.'],
    ['INVARIANT A _RL_REWARD B', '1:13: _RL_REWARD is not supported: remove it.'],
    ['INVARIANT A\n(* (* *)', '2:1: Unterminated comment: "*)" is missing.'],
    [
      'CONSTANT X = "a\\q"',
      '1:14: Unterminated string or invalid escape: a string must end on the same line, and a backslash must be followed by n, t, r, f, " or \\.',
    ],
    [
      'CONSTANT\n  X = {2147483648}',
      "2:8: X: 2147483648 does not fit in 32 bits, the size of TLC's integers",
    ],
    ['CONSTANT X = \u201coff\u201d', '1:14: found a curly quotation mark, \u201c (U+201C): use "'],
    ['INIT \u001b[31m', '1:6: the character U+001B is allowed only in strings and comments'],
    [`CONSTANT X = ${'{'.repeat(502)}`, '1:515: The value is nested more than 500 levels deep.'],
  ])('rejects %j', async (text, message) => {
    const error = await failure(() => parseConfig(text, 'x.cfg'));
    expect(error).toBeInstanceOf(InputError);
    expect(formatError(error as InputError)).toBe(`x.cfg:${message}`);
  });
});

describe('a cfg section in a module file', () => {
  const module = '---- MODULE M ----\nInit == TRUE\n====\n';
  const section = (name: string, init: string): string =>
    `---- CONFIG ${name} ----\nINIT ${init}\n====\nNotes.\n`;

  test('is selected by the file name, and keeps its line numbers', () => {
    const { init, places } = parseConfig(module + section('Other', 'A') + section('M', 'B'), 'specs/M.tla');
    expect(init).toBe('B');
    expect(places.get('B')).toMatchObject({ file: 'specs/M.tla', line: 9 });
  });

  test('is required, because an empty cfg would check nothing', () => {
    expect(() => parseConfig(module + section('Other', 'A'), 'M.tla')).toThrow(
      'no "---- CONFIG M ----" section',
    );
  });
});
