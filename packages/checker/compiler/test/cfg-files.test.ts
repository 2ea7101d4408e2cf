import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../src/index.js';

const module = String.raw`---- MODULE Model ----
EXTENDS Naturals
CONSTANT C
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x
Inv == x < 3
Two(a) == a < 3
Act == x' > x
Val == 7
Con == x < 2
Lim == 3
Prop == [][x' # x]_x
View == x
Sym == {}
Tru == TRUE
Fal == FALSE
Init2 == x = 1
OnlyInit == x = 0
OnlyNext == [][Next]_x
Fair == WF_x(Next)
Ax(a) == a
====`;

/** The cfg files that TLC 2.18 rejects for this module. `…` is `INIT Init NEXT Next`, and C is 5 unless it is set. */
const rejected: readonly string[] = [
  'INIT Init',
  'INIT Init INVARIANT Inv',
  'NEXT Next',
  'NEXT Next INVARIANT Inv',
  'SPECIFICATION Spec INIT Init',
  'SPECIFICATION Spec NEXT Next',
  'SPECIFICATION Spec INIT Init NEXT Next',
  'INVARIANT Inv',
  'PROPERTY Prop',
  'CONSTRAINT Con',
  'SPECIFICATION OnlyInit',
  'SPECIFICATION OnlyNext',
  'SPECIFICATION OnlyInit INVARIANT Inv',
  'SPECIFICATION Inv',
  'SPECIFICATION Fair',
  'SPECIFICATION Tru',
  '… CONSTANT D <- Val',
  '… CONSTANT Inv = FALSE INVARIANT Inv',
  '… CONSTANT x <- Val',
  '… INVARIANT Two',
  '… INVARIANT Act',
  '… INVARIANT Val',
  '… INVARIANT Prop',
  '… INVARIANT C',
  '… INVARIANT x',
  '… INVARIANT Nope',
  '… PROPERTY Act',
  '… PROPERTY Two',
  '… PROPERTY Val',
  '… PROPERTY Nope',
  '… PROPERTY x',
  '… CONSTRAINT Act',
  '… CONSTRAINT Val',
  '… CONSTRAINT Two',
  '… CONSTRAINT Prop',
  '… CONSTRAINT Nope',
  '… ACTION_CONSTRAINT Val',
  '… ACTION_CONSTRAINT Two',
  '… ACTION_CONSTRAINT Prop',
  '… VIEW Two',
  '… VIEW Act',
  '… VIEW Prop',
  '… SYMMETRY Val',
  '… SYMMETRY x',
  '… SYMMETRY Two',
  'INIT Next NEXT Next',
  'INIT Init NEXT Init',
  'INIT Init NEXT Prop',
  'INIT Prop NEXT Next',
  'INIT Two NEXT Next',
  'INIT Init NEXT Two',
  'INIT Val NEXT Next',
  'INIT Init NEXT Val',
  'INIT Tru NEXT Next',
  'INIT Init NEXT Spec',
  'INIT Spec NEXT Next',
  'INIT x NEXT Next',
  'INIT Init NEXT x',
  'INIT C NEXT Next',
  'INIT Init NEXT C',
  'INIT Init NEXT Nope',
  '… INIT Init2',
  '… INIT Init',
  '… SPECIFICATION',
  '… CHECK_DEADLOCK',
  '… CHECK_DEADLOCK Val',
  '… CONSTANT Lim <- Nope',
  '… CONSTANT Lim <- Two',
  '… CONSTANT Lim <- Val Val <- Lim',
  '… CONSTANT Lim <- x',
  '… CONSTANT Val <- [Z]Lim',
  '… CONSTANT Init = TRUE',
  '… CONSTANT C <- Ax',
  '… INVARIANT Inv, Con',
  '… SYMMETRY Sym SYMMETRY Sym',
  '… VIEW View VIEW Val',
  'SPECIFICATION Spec SPECIFICATION Spec',
  'NEXT Next INIT',
  'INIT NEXT Next',
  'INIT NEXT NEXT Next',
  'INIT Init NEXT',
  '… Next',
  'INIT Init Init2 NEXT Next',
  '… CONSTANT + <- Ax',
  '… CONSTANT + <- Val',
];

/** The cfg files that TLC accepts, with the number of states if there is no violation. */
const accepted: readonly (readonly [cfg: string, answer: number | 'violated'])[] = [
  ['… CONSTANT D = 3', 3],
  ['… CONSTANT Val = 3', 3],
  ['… CONSTANT Inv = 3', 3],
  ['… CONSTANT x = 3', 3],
  ['… CONSTANT C <- Val', 3],
  ['… INVARIANT Tru', 3],
  ['… INVARIANT Fal', 'violated'],
  ['… PROPERTY Inv', 3],
  ['… PROPERTY Tru', 3],
  ['… PROPERTY Fal', 'violated'],
  ['… ACTION_CONSTRAINT Con', 3],
  ['… ACTION_CONSTRAINT Act', 3],
  ['… VIEW View', 3],
  ['… VIEW Val', 1],
  ['… CONSTANT Lim <- C C = 5', 3],
  ['… CONSTANT Lim <- Init', 3],
  ['… CONSTANT Init2 <- [Model]Val', 3],
  ['… CONSTANT Val <- [Model]Lim', 3],
  ['… CONSTANT Init <- Init2', 3],
  ['… CONSTANT C = 4', 3],
  ['… CONSTANTS', 3],
  ['… INVARIANT', 3],
  ['… INVARIANT Inv Inv', 3],
  ['… PROPERTIES Prop Prop', 3],
];

/** The number of states, or `violated`. Throws for an input error or an evaluation error. */
async function checkWith(cfg: string): Promise<number | string> {
  const text = cfg.replace('…', 'INIT Init NEXT Next');
  const config = parseConfig(/\bC (?:=|<-)/.test(text) ? text : `${text} CONSTANT C = 5`, 'Model.cfg');
  const modules = await loadModules('Model', () => Promise.resolve(module));
  const { engine } = compileModel({ modules, root: 'Model', config });
  const { ending, distinct } = await exploreEngine(engine);
  if (ending.type === 'complete') return distinct;
  if (ending.type === 'error') throw ending.error;
  return 'violated';
}

describe('a cfg file', () => {
  it.each(rejected)('%s is rejected', async (cfg) => {
    await expect(checkWith(cfg)).rejects.toMatchObject({
      name: expect.stringMatching(/^(?:InputError|EvaluationError)$/),
    });
  });

  it.each(accepted)('%s: %s', async (cfg, expected) => {
    expect(await checkWith(cfg)).toBe(expected);
  });
});
