// The text of modules as TLC gets it. Some operators exist only natively, here and in TLC's Java overrides, and have a
// placeholder such as TRUE for a definition. A TLC without the override must fail on them, and not evaluate the placeholder.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseModule, withoutProofs } from '../parse/module.js';
import type { Module } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { isUnsupportedOperator, standardModules, standardOperators } from '../resolve/standard-modules.js';

/** The native operators whose definitions compute the same values. Any other counts as a placeholder. */
const fullyDefined: ReadonlySet<string> = new Set(
  '& shiftR choose FoldSet kSubset FoldFunctionOnSet AntiFunction Injection SetToSeq'.split(' '),
);

/** The modules that every version of TLC has, with their Java overrides. */
function isInTlc(module: string): boolean {
  return standardModules.has(module) || ['Randomization', 'RealTime', 'Toolbox'].includes(module);
}

/** Whether TLC can evaluate this native operator only with a Java override that TLC 2.18 lacks. */
export function needsJavaOverride(
  name: string,
  module: string | undefined = standardOperators.get(name)?.module,
): boolean {
  if (module === undefined || isInTlc(module)) return false;
  return (
    isUnsupportedOperator(module, name) ||
    (standardOperators.get(name)?.module === module && !fullyDefined.has(name))
  );
}

function withoutPlaceholders({ name: module, units, lines, text = lines.join('\n') }: Module): string {
  const lineStarts = [
    0,
    ...Array.from(text.matchAll(/\r\n?|\n/g), ({ index, 0: end }) => index + end.length),
  ];
  return units.reduceRight((result, unit) => {
    if (unit.type !== 'definition' || !needsJavaOverride(unit.name, module)) return result;
    const { line, text: definition } = unit.span;
    const start = result.indexOf(definition, lineStarts[line - 1]);
    if (start < 0) throw new Error(`the definition of ${unit.name} is not in the text of ${module}`);
    const bodyStart = definition.indexOf('==') + 2;
    const lineBreaks = definition.slice(bodyStart).replaceAll(/[^\r\n]/g, '');
    // TLC cannot compare a string with a number, and its error message quotes the string.
    const failure = ` "${unit.name} of ${module} needs a Java override that this TLC does not have" = 0`;
    return (
      result.slice(0, start + bodyStart) + failure + lineBreaks + result.slice(start + definition.length)
    );
  }, text);
}

/** The user's modules, by file name. They may include copies of community modules. */
export function modulesForTlc(modules: Modules): ReadonlyMap<string, string> {
  const own = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  // The bundled libraries of theorems have only their definitions, and TLC rejects a proof that cites a missing theorem.
  // Otherwise proofs stay, because their names take part in TLC's order of strings.
  const lacksTheorems = [...modules.values()].some(
    ({ name, isBuiltIn }) => isBuiltIn === true && /(?:Theorems|Induction)$/.test(name),
  );
  return new Map(
    own.map((module) => {
      const text = withoutPlaceholders(module);
      return [`${module.name}.tla`, lacksTheorems ? withoutProofs(text, module.file) : text];
    }),
  );
}

/** TLC's parser resolves the names in proofs, which Synod skips. These are the provers that TLAPS names. */
const provers = [
  ...'SMT CVC3 CVC4 Yices veriT Z3 Spass Zenon SlowZenon SlowerZenon VerySlowZenon SlowestZenon Isa Auto Force Blast'.split(
    ' ',
  ),
  ...'SimplifyAndSolve Simplification AutoBlast SimpleArithmetic LS4 PTL AllProvers AllSMT AllIsa ExpandENABLED'.split(
    ' ',
  ),
  ...'ExpandCdot AutoUSE Lambdify ENABLEDaxioms ENABLEDrewrites ENABLEDrules LevelComparison SetExtensionality'.split(
    ' ',
  ),
  ...'SMTT(t) CVC3T(t) CVC4T(t) YicesT(t) veriTT(t) Z3T(t) SpassT(t) ZenonT(t) IsaT(t) IsaM(m) IsaMT(m,t)'.split(
    ' ',
  ),
];

/** The bundled modules that TLC's jar may lack, by file name. */
export async function bundledModulesForTlc(): Promise<ReadonlyMap<string, string>> {
  // The path is the same from `src/node` and from `dist/node`.
  const library = fileURLToPath(new URL('../../library', import.meta.url));
  const texts = new Map<string, string>();
  for (const file of (await readdir(library)).toSorted()) {
    if (!file.endsWith('.tla') || isInTlc(file.slice(0, -'.tla'.length))) continue;
    texts.set(
      file,
      withoutPlaceholders(await parseModule(await readFile(join(library, file), 'utf8'), file)),
    );
  }
  return texts.set(
    'TLAPS.tla',
    `---- MODULE TLAPS ----\n${provers.map((name) => `${name} == TRUE\n`).join('')}====\n`,
  );
}
