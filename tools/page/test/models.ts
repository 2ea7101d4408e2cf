import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BundledContent, type BundledFiles } from '../src/bundled-files.js';

const page = readFileSync(join(import.meta.dirname, '../dist/page.html'), 'utf8');

/** The models that the built page contains. */
export const bundled = new BundledContent(
  JSON.parse(/id="files">(.*?)<\/script>/s.exec(page)?.[1] ?? '') as BundledFiles,
);

/** The files of a model with the variable x. The definitions start on line 4. */
export function modelFiles(definitions: string, cfg: string): { 'M.tla': string; 'M.cfg': string } {
  return {
    'M.tla': `---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLE x\n${definitions}\n====`,
    'M.cfg': cfg.includes('SPECIFICATION') ? cfg : `INIT Init NEXT Next ${cfg}`,
  };
}

/** Models on which a search is easy to get wrong. */
export const models = {
  manySteps: modelFiles(
    "Init == x = 0\nSet(n) == x' = n\nNext == \\E n \\in 1..201 : Set(n)\nInv == x <= 200",
    'INVARIANT Inv',
  ),
  manyInitialStates: modelFiles(
    'Init == x \\in 1..201\nNext == UNCHANGED x\nInv == x <= 200',
    'INVARIANT Inv',
  ),
  falseAssumption: modelFiles(
    'CONSTANT N\nASSUME N > 0\nInit == x = N\nNext == UNCHANGED x',
    'CONSTANT N = 0',
  ),
  beyondConstraint: modelFiles(
    "Init == x = 0\nNext == x' = x + 1\nSmall == x <= 3\nInv == x <= 3",
    'INVARIANT Inv CONSTRAINT Small',
  ),
  deadlock: modelFiles("Init == x = 0\nNext == x < 2 /\\ x' = x + 1", ''),
  actionProperty: modelFiles(
    `Init == x = "none"\nNext == x' \\in {"red", "blue"}\nWriteOnce == [][x = "none"]_x`,
    'PROPERTY WriteOnce',
  ),
  liveness: modelFiles(
    "Next == x' = (x + 1) % 3\nSpec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)\nSettles == <>[](x = 2)",
    'SPECIFICATION Spec PROPERTY Settles',
  ),
  postcondition: modelFiles(
    `Init == x = 0\nNext == x' = 1 - x\nThree == TLCGet("distinct") = 3`,
    'POSTCONDITION Three',
  ),
  evaluationError: modelFiles("Init == x = 0\nNext == x' = <<1, 2>>[x + 1]", ''),
  quiz: modelFiles(
    `VARIABLE answers
Init == answers = {} /\\ x = TRUE
Next == (x /\\ answers' = {"yes"} /\\ UNCHANGED x) \\/ (x' = FALSE /\\ UNCHANGED answers)
Inv == answers \\subseteq {"yes"}`,
    'INVARIANT Inv',
  ),
};
