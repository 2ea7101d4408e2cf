import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { evaluator, loadModules } from '../index.js';

const texts: Readonly<Record<string, string>> = {
  // Free declares no constants or variables, so SANY shares one A among all modules that extend or instantiate it.
  Free: 'A == 1\nB == A + 10',
  Lamp: 'CONSTANT K\nF == 1\nG == F + 10 * K\nH(q) == F + q\nOp(q) == q\nUseOp == Op(5)',
  Mid: 'EXTENDS Lamp\nMF == F + 100',
  Via: 'CONSTANT K\nINSTANCE Lamp\nVF == F + 100\nVG == G',
  ViaFree: 'CONSTANT K\nINSTANCE Free\nXA == A + 100\nXB == B',
  ViaLocal: 'CONSTANT K\nLOCAL INSTANCE Free\nYA == A + 100\nYB == B',
  User: 'EXTENDS Free\nCONSTANT K\nUA == A + 1000 * K',
  Extending: `EXTENDS Lamp, Free
W == INSTANCE Lamp
W2 == INSTANCE Lamp WITH K <- 2
P(k) == INSTANCE Lamp WITH K <- k
M == INSTANCE Mid
V == INSTANCE Via
X == INSTANCE ViaFree
Y == INSTANCE ViaLocal
U == INSTANCE User
PU(k) == INSTANCE User WITH K <- k
Seven == 7
Twice(q) == 2 * q
Let(k) == LET L == INSTANCE Lamp WITH K <- k IN <<L!F, L!G, L!H(0), L!UseOp>>
Own == <<F, G, H(0), UseOp, A, B>>
Named == <<W!F, W!G, W!H(0), W!UseOp, W2!F, W2!G>>
Parameters == <<P(3)!F, P(3)!G, P(3)!H(0), P(3)!UseOp, PU(2)!UA, PU(2)!B>>
Further == <<M!F, M!G, M!MF, V!F, V!G, V!VF, V!VG>>
Undeclared == <<X!A, X!B, X!XA, X!XB, U!A, U!B, U!UA, Y!YA, Y!YB>>
InLet == Let(4)`,
  Instantiating: `CONSTANT K
INSTANCE Free
W == INSTANCE Lamp
INSTANCE Lamp
Seven == 7
Twice(q) == 2 * q
Own == <<F, G, H(0), UseOp, A, B>>
Named == <<W!F, W!G, W!H(0), W!UseOp>>`,
};

// The values that TLC 2.18 prints.
it.each([
  ['Extending', 'Own', [7, 17, 7, 10, 7, 17]],
  ['Extending', 'Named', [1, 17, 7, 10, 1, 27]],
  ['Extending', 'Parameters', [1, 37, 7, 10, 2007, 17]],
  ['Extending', 'Further', [1, 17, 107, 1, 17, 101, 17]],
  ['Extending', 'Undeclared', [1, 17, 107, 17, 1, 17, 1007, 101, 17]],
  ['Extending', 'InLet', [1, 47, 7, 10]],
  ['Instantiating', 'Own', [7, 11, 1, 5, 7, 17]],
  ['Instantiating', 'Named', [1, 11, 1, 5]],
])('a definition is replaced where instances refer to it: %s, %s', async (root, name, value) => {
  const modules = await loadModules(root, (module) =>
    Promise.resolve(
      `---- MODULE ${module} ----\n${texts[module]?.replace(/^(?:EXTENDS )?/, (start) => (start === '' ? 'EXTENDS Naturals\n' : 'EXTENDS Naturals, '))}\n====`,
    ),
  );
  const config = parseConfig('CONSTANTS K = 1 F <- Seven A <- Seven Op <- Twice', `${root}.cfg`);
  const model = evaluator(modules, root, config.constants, config);
  expect(model.evaluate(name, undefined)).toEqual(value);
});
