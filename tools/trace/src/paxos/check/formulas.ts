// The half of `synod conform` that compares each definition with its TLA+ as a formula, and ties it to the models' half.
import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { formulaSources, type ModelEntry, modulesUnder, type Project } from '@synod/models/internal';
import { formatError, InputError } from '@synod/tla';
import {
  allFormulas,
  type Formulas as Compared,
  compareAsFormulas,
  formulasText as comparedText,
  decideFormulas,
} from '@synod/tlc-comparison/internal';
import type { Colours } from '../../terminal/display.js';
import type { Finding } from './finding.js';
import type { Result } from './model.js';

export interface Formulas extends Compared {
  /** Why nothing could be compared. */
  readonly reason?: string;
}

type FormulaDifference = Formulas['differences'][number];

/** Compares the modules of the models, and those that they refine. Undefined if none has a transcription. */
export async function checkFormulas(
  project: Project,
  models: readonly ModelEntry[],
): Promise<Formulas | undefined> {
  const modules = modulesUnder(models.map(({ module }) => module));
  if (modules.length === 0) return undefined;
  try {
    return await compareAsFormulas(await formulaSources(project, modules));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { same: 0, different: 0, differences: [], unproven: [], fixed: [], reason: formatError(error) };
  }
}

/** Whether a model runs the code that has a difference. */
function runs({ module }: Result, { definition }: FormulaDifference): boolean {
  return modulesUnder([module]).includes(definition.replace(/!.*/, ''));
}

/** Whether a wrong formula accounts for a model's findings in the TypeScript code. */
export function isExplained(result: Result, formulas: Formulas | undefined): boolean {
  return formulas?.differences.some((difference) => runs(result, difference)) === true;
}

/** A result without statistics is violated only if the code threw. */
export function blamesCode({ divergences, conclusion, compared }: Result): boolean {
  return (
    divergences.some(({ isInCode }) => isInCode) ||
    (conclusion.verdict === 'violated' && compared === undefined)
  );
}

export function concludeFormulas(formulas: Formulas, results: readonly Result[]): Conclusion {
  const checklist = new Checklist();
  if (formulas.reason !== undefined) checklist.remark(allFormulas, 'different-formula', formulas.reason);
  else
    decideFormulas(checklist, formulas, (difference) =>
      results.some((result) => blamesCode(result) && runs(result, difference)),
    );
  return checklist.conclude();
}

export function formulasText(formulas: Formulas, colours: Colours): string {
  return formulas.reason === undefined
    ? comparedText(formulas, colours)
    : 'The formulas could not be compared.';
}

const lengthOf = ({ brief }: Finding): number => brief.split('\n').length;

/** The shortest of the findings that concern a differing definition itself, or else of all. */
export function bestCounterexample(
  findings: readonly Finding[],
  { differences }: Formulas,
): Finding | undefined {
  const names = new Set(differences.map(({ definition }) => definition.replace(/.*!/, '')));
  const direct = findings.filter(({ subject }) => names.has(subject));
  const candidates = direct.length > 0 ? direct : findings;
  // A step that must not happen says more than one that is missing.
  const extra = candidates.filter(({ isExtraStep }) => isExtraStep);
  return (extra.length > 0 ? extra : candidates).toSorted((a, b) => lengthOf(a) - lengthOf(b))[0];
}
