// Turns the comparison of formulas, which holds for all constants, into checks and text.
import type { Checklist } from '@synod/checklist/internal';
import type {
  FormulaComparison,
  FormulaDifference,
  FormulaSource,
  QuotedLine,
} from '@synod/formula-comparison/internal';
import { type Colours, withRelativePath } from '@synod/state-space/internal';
import { counted } from '@synod/tla/internal';

export interface Formulas extends Pick<FormulaComparison, 'differences' | 'unproven' | 'fixed'> {
  /** The numbers of definitions that are, and that are not, the same formula as their TLA+. */
  readonly same: number;
  readonly different: number;
}

const relative = (one: FormulaDifference): FormulaDifference => ({
  ...one,
  code: withRelativePath(one.code),
  spec: withRelativePath(one.spec),
});

export async function compareAsFormulas(sources: readonly FormulaSource[]): Promise<Formulas> {
  // Loaded lazily, because it imports a parser that other checks do not need.
  const { compareFormulas } = await import('@synod/formula-comparison/internal');
  const { same, differences, unproven, fixed } = compareFormulas(sources);
  const different = new Set(differences.map(({ definition }) => definition)).size;
  return {
    same: same.length,
    different,
    differences: differences.map(relative),
    unproven: unproven.map(relative),
    fixed,
  };
}

const placeText = ({ file, line }: QuotedLine): string => `${file}:${line}`;

export const allFormulas = { kind: 'formula', name: 'the formulas' } as const;

/** Two texts can differ and still mean the same, so only a model can show that the code diverges. */
export function decideFormulas(
  checklist: Checklist,
  { same, differences, unproven, fixed }: Formulas,
  isConfirmed: (difference: FormulaDifference) => boolean,
): void {
  for (const difference of differences) {
    const { definition: name, code, spec } = difference;
    const check = { kind: 'formula', name } as const;
    checklist.add(check);
    if (isConfirmed(difference)) checklist.fail(check);
    else
      checklist.remark(
        check,
        'different-formula',
        `${placeText(code)} is not shown to equal ${placeText(spec)}, and no model confirms a difference`,
      );
  }
  for (const { definition: name, code, spec, note } of unproven)
    checklist.remark(
      { kind: 'formula', name },
      'this-model',
      `its pass holds only for this model (${placeText(code)}, ${placeText(spec)}): ${note}`,
    );
  for (const name of fixed)
    checklist.remark(
      { kind: 'formula', name },
      'this-model',
      'the code has that of this model, which another may not share',
    );
  if (differences.length + unproven.length > 0) return;
  checklist.add(allFormulas);
  checklist.pass(allFormulas, { unit: 'definitions', count: Math.max(same, 1) });
}

/** More differences than this have a common cause, such as a wrong helper or another version of the module. */
const maxDifferences = 10;

/** The verdict on the formulas, with each differing line of TypeScript above its line of TLA+. */
export function formulasText({ same, differences: all, unproven }: Formulas, colours: Colours): string {
  if (all.length === 0)
    return unproven.length === 0
      ? `${same < 2 ? 'The code is' : `All ${same} definitions are`} the same formula as ${same < 2 ? 'its' : 'their'} TLA+, for all constants.`
      : `No formula differs from its TLA+, but not all are shown to be the same.`;
  // A wrong helper makes each of its users differ, at the same line.
  const differences = all.filter(
    ({ code }, index) => all.findIndex((other) => placeText(other.code) === placeText(code)) === index,
  );
  const shown = differences.slice(0, maxDifferences);
  const width = Math.max(
    ...shown.flatMap(({ code, spec }) => [placeText(code).length, placeText(spec).length]),
  );
  const lines = shown.flatMap(({ definition, code, spec, note }, index) => [
    ...(definition === shown[index - 1]?.definition
      ? []
      : [
          colours.bold(
            definition === allFormulas.name
              ? 'The formulas cannot be compared:'
              : `${definition} is not the same formula as its TLA+:`,
          ),
        ]),
    ...[code, spec].map((quoted) => `  ${placeText(quoted).padEnd(width)}  ${quoted.text}`.trimEnd()),
    ...(note === undefined ? [] : [`  (${note})`]),
  ]);
  const hidden = differences.length - shown.length;
  return [...lines, ...(hidden === 0 ? [] : [`and ${counted(hidden, 'more line')}; --json has all`])].join(
    '\n',
  );
}
