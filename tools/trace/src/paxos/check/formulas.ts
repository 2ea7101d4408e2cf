// The half of `synod conform` that compares each definition with its TLA+ as a formula, and ties it to the models' half.
import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { withRelativePath } from '@synod/conformance/internal';
import type { FormulaDifference, QuotedLine } from '@synod/formula-comparison/internal';
import { type ModelEntry, modulesUnder, type Project } from '@synod/models/internal';
import { formatError, InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import type { Finding } from './finding.js';
import type { Result } from './model.js';

export interface Formulas {
  /** The numbers of definitions that are, and that are not, the same formula as their TLA+. */
  readonly same: number;
  readonly different: number;
  readonly differences: readonly FormulaDifference[];
  /** Why nothing could be compared. */
  readonly reason?: string;
}

/** Compares the modules of the models, and those that they refine. Undefined if none has a transcription. */
export async function checkFormulas(
  project: Project,
  models: readonly ModelEntry[],
): Promise<Formulas | undefined> {
  const modules = modulesUnder(models.map(({ module }) => module));
  if (modules.length === 0) return undefined;
  // Loaded lazily, because it imports a parser that other models do not need.
  const { compareFormulas } = await import('@synod/formula-comparison/internal');
  try {
    const { same, different, differences } = await compareFormulas(project, modules);
    const relative = differences.map((one) => ({
      ...one,
      code: withRelativePath(one.code),
      spec: withRelativePath(one.spec),
    }));
    return { same: same.length, different: different.length, differences: relative };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { same: 0, different: 0, differences: [], reason: formatError(error) };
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

const placeText = ({ file, line }: QuotedLine): string => `${file}:${line}`;

/** Two texts can differ and still mean the same, so only a model can show that the code diverges. */
export function concludeFormulas(
  { same, differences, reason }: Formulas,
  results: readonly Result[],
): Conclusion {
  const checklist = new Checklist();
  for (const difference of differences) {
    const check = { kind: 'comparison', name: `the formula at ${placeText(difference.code)}` } as const;
    checklist.add(check);
    if (results.some((result) => blamesCode(result) && runs(result, difference))) checklist.fail(check);
    else
      checklist.remark(
        check,
        'different-formula',
        `not shown to equal ${placeText(difference.spec)}, and no model confirms a difference`,
      );
  }
  if (differences.length > 0) return checklist.conclude();
  const check = { kind: 'comparison', name: 'the formulas' } as const;
  checklist.add(check);
  if (reason === undefined) checklist.pass(check, { unit: 'definitions', count: same });
  else checklist.remark(check, 'different-formula', reason);
  return checklist.conclude();
}

/** More differences than this have a common cause, such as a wrong helper or another version of the module. */
const maxDifferences = 10;

/** The verdict on the formulas, with each differing line of TypeScript above its line of TLA+. */
export function formulasText({ same, differences, reason }: Formulas, colours: Colours): string {
  if (reason !== undefined) return 'The formulas could not be compared.';
  if (differences.length === 0) return `All ${same} definitions are the same formula as their TLA+.`;
  const shown = differences.slice(0, maxDifferences);
  const width = Math.max(
    ...shown.flatMap(({ code, spec }) => [placeText(code).length, placeText(spec).length]),
  );
  const lines = shown.flatMap(({ definition, code, spec, note }, index) => [
    ...(definition === shown[index - 1]?.definition
      ? []
      : [colours.bold(`${definition} is not the same formula as its TLA+:`)]),
    ...[code, spec].map((quoted) => `  ${placeText(quoted).padEnd(width)}  ${quoted.text}`.trimEnd()),
    ...(note === undefined ? [] : [`  (${note})`]),
  ]);
  const hidden = differences.length - shown.length;
  return [...lines, ...(hidden === 0 ? [] : [`and ${counted(hidden, 'more line')}; --json has all`])].join(
    '\n',
  );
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
