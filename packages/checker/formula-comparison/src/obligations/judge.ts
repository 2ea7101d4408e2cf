// Compares code with TLA+. If they differ, each function that the code calls is compared with its own definition, and
// one that differs is replaced by that. So the code is the same formula once the reported definitions are.
import type { FormulaDefinition as Definition } from '@synod/compiler';
import { InputError } from '@synod/tla';
import { type Caveat, type Observer, observing, silent } from '../code/observer.js';
import type { FunctionValue, Value } from '../code/value.js';
import { isSameFormula } from '../formula/normalise.js';
import { bounded, nodesOf, type Origin, Refusal, type Term, TooLarge } from '../formula/term.js';
import { distance, locate, type Mismatch } from '../locate.js';
import { baseName, originOf } from '../tla/translate.js';
import { type Counterpart, counterpartsOf, formulaOf } from './counterparts.js';
import type { Subject } from './subject.js';

export interface Finding extends Mismatch {
  /** Such as `Paxos!Phase2a`, or else the module. */
  readonly definition: string;
  /** Whether the code differs. If not, it is only not shown to be the same. */
  readonly isDifferent: boolean;
  readonly note?: string;
  /** The start of its function. */
  readonly start?: Origin;
}

/** The definition to which a comparison belongs, and where to point if the terms do not say. */
export type Place = Pick<Finding, 'definition' | 'code' | 'spec'>;

export type Call = readonly [f: FunctionValue, args: readonly Value[]];

/** What is collected over all comparisons of one run. */
export interface Record {
  readonly findings: Finding[];
  readonly fixed: Set<string>;
  /** The calls that have been compared, by the place of their function. */
  readonly called: Map<Origin | undefined, Call[]>;
  /** The operators that can fail, by their place in the code, and the places of all that was compared. */
  readonly evaluated: Map<Origin, Place>;
  readonly compared: Set<Origin | undefined>;
}

/** A recursion that is not recognised overflows the stack. */
const isRefusal = (error: unknown): error is Error =>
  error instanceof Refusal ||
  error instanceof RangeError ||
  error instanceof TooLarge ||
  error instanceof InputError;

function attempt<T>(work: () => T): T | Error {
  try {
    return bounded(work);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return error;
  }
}

const untranslatedIn = (t: Term): readonly Term[] =>
  nodesOf(t).filter(({ op }) => op === 'untranslated' || op === 'unplanned');

export class Judge {
  readonly #subject: Subject;
  readonly #record: Record;
  /** The untranslated parts of the definitions that have replaced a function. */
  #excused = new Set<Term['name']>();
  /** The definitions for which a function's difference has been reported. */
  readonly #located = new Set<Definition>();

  constructor(subject: Subject, record: Record) {
    this.#subject = subject;
    this.#record = record;
  }

  placeOf(definition: Definition, code: Origin): Place {
    const { modules, name } = this.#subject;
    const owner = modules.values().find(({ file }) => file === definition.body.span.file);
    // Each instance of a module has its own functions.
    return {
      definition: `${definition.name === baseName(definition) ? (owner?.name ?? name) : name}!${definition.name}`,
      code,
      spec: originOf(definition.body),
    };
  }

  /** A fault of the TLA+ side is no difference. */
  compare(place: Place, code: () => Term, spec: () => Term): void {
    const expected = attempt(spec);
    if (expected instanceof Error) this.#refused(place, expected, false);
    else this.#decide(place, code, [{ spec: expected }]);
  }

  #refused(place: Place, error: Error, isCode: boolean): void {
    const isDifferent = isCode && (error instanceof Refusal || error instanceof RangeError);
    const what = error instanceof RangeError ? 'a recursion of this kind' : error.message;
    const code = (error instanceof Refusal ? error.at : undefined) ?? place.code;
    this.#record.findings.push({
      ...place,
      code,
      lacking: 'spec',
      isDifferent,
      note: isDifferent ? `not understood: ${what}` : what,
    });
  }

  /** Evaluates code, and finds the TLA+ that it equals. */
  #match<T extends Pick<Counterpart, 'spec'>>(
    place: Place,
    code: () => Term,
    options: readonly T[],
    call: Observer['call'],
  ) {
    const { findings, evaluated, compared } = this.#record;
    const caveats: Caveat[] = [];
    const partial: Observer['partial'] = ({ at }) => evaluated.set(at as Origin, place);
    const result = attempt(() => {
      const own = observing({ call, partial, caveat: (caveat) => caveats.push(caveat) }, code);
      return { own, same: options.find(({ spec }) => isSameFormula(own, spec)) };
    });
    const report = (): void => {
      for (const { text, at, isWrong } of caveats)
        findings.push({
          ...(this.#around(at) ?? place),
          code: at,
          lacking: 'spec',
          isDifferent: isWrong,
          note: text,
        });
      if (!(result instanceof Error)) for (const { at } of nodesOf(result.own)) compared.add(at);
    };
    return { result, report };
  }

  /** @returns the option that the code means, or else should mean */
  #decide<T extends Pick<Counterpart, 'spec'>>(
    place: Place,
    code: () => Term,
    options: readonly T[],
    definition?: Definition,
  ): T {
    const descends = definition === undefined || !this.#subject.module.lowering.facts.isRecursive(definition);
    const calls: Call[] = [];
    const whole = this.#match(
      place,
      code,
      options,
      (f, args, at) => (calls.push([f, args]), f.call(args, at)),
    );
    if (!(whole.result instanceof Error) && whole.result.same !== undefined) {
      for (const one of calls) this.#note(one);
      whole.report();
      return whole.result.same;
    }
    const outer = this.#excused;
    const excused = (this.#excused = new Set());
    const { result, report } = descends
      ? this.#match(place, code, options, (f, args, at) => this.call(f, args, at))
      : whole;
    report();
    const own = result instanceof Error ? undefined : result.own;
    const [nearest] = options.toSorted((a, b) =>
      own === undefined ? 0 : distance(own, a.spec) - distance(own, b.spec),
    ) as [T];
    const chosen = (result instanceof Error ? undefined : result.same) ?? nearest;
    const untranslated = untranslatedIn(chosen.spec);
    this.#excused = outer;
    for (const { name } of untranslated) outer.add(name);
    if (!(result instanceof Error) && result.same !== undefined) return chosen;
    const obstacle = untranslated.find(({ name }) => !excused.has(name));
    if (obstacle !== undefined)
      this.#record.findings.push({
        ...place,
        spec: obstacle.at as Origin,
        isDifferent: false,
        note: 'this TLA+ has no translation',
      });
    else if (result instanceof Error) this.#refused(place, result, true);
    else if (definition === undefined || !this.#located.has(definition)) {
      // Every call of a wrong function shows the same difference.
      if (definition !== undefined) this.#located.add(definition);
      const located = attempt(() => locate(result.own, chosen.spec, place));
      for (const mismatch of located instanceof Error || located.length === 0 ? [place] : located)
        this.#record.findings.push({ ...place, ...mismatch, start: place.code, isDifferent: true });
    }
    return chosen;
  }

  #note(call: Call): void {
    this.#record.called.getOrInsert(call[0].at, []).push(call);
  }

  /** The definitions that a function may transcribe, by its name or else its tag. The generator writes `V!Init` as `V_Init`. */
  definitionsOf({ name = '', tag }: FunctionValue): readonly Definition[] {
    const { actions, module } = this.#subject;
    const used = [...actions.tla.used];
    const matches = [
      used.filter(
        (one) => one.name.replaceAll('!', '_') === name && baseName(one) === (tag ?? baseName(one)),
      ),
      used.filter((one) => baseName(one) === (tag ?? name)),
    ];
    const isDefined = module.scope.names.get(tag ?? name)?.type === 'definition';
    return (
      matches.find(({ length }) => length > 0) ??
      (isDefined ? [module.definitionOf(tag ?? name) as Definition] : [])
    );
  }

  /** The definition of the function that has some code. */
  #around(at: Origin): Place | undefined {
    const { file, line } = at();
    const before = [...this.#record.called].filter(
      ([start]) => start?.().file === file && start().line <= line,
    );
    const [f] = before.toSorted(([a], [b]) => Number(b?.().line) - Number(a?.().line))[0]?.[1][0] ?? [];
    const [definition] = f === undefined ? [] : this.definitionsOf(f);
    return definition && this.placeOf(definition, at);
  }

  /** Whether a call means its definition, if it has one. Nothing is reported. */
  agrees(f: FunctionValue, args: readonly Value[], at: Origin): boolean {
    const work = (): boolean => {
      const result = f.call(args, at);
      const options = this.#counterparts(f, args, result, at).filter(
        ({ spec }) => untranslatedIn(spec).length === 0,
      );
      return options.length === 0 || options.some(({ spec }) => isSameFormula(formulaOf(result, at), spec));
    };
    return attempt(() => observing(silent, work)) === true;
  }

  #counterparts(
    f: FunctionValue,
    args: readonly Value[],
    result: Value | undefined,
    at: Origin,
  ): readonly Counterpart[] {
    const options = attempt(() =>
      observing(silent, () =>
        this.definitionsOf(f).flatMap((one) => counterpartsOf(this.#subject, one, args, result, at)),
      ),
    );
    return options instanceof Error ? [] : options;
  }

  /** Compares a call with the definition of the same name, if there is one. */
  call(f: FunctionValue, given: readonly Value[], site: Origin): Value {
    // A difference is in the function, even if it is the use of a wrong parameter.
    const [args, at] = [
      given.map((arg) => (arg.kind === 'term' ? { ...arg, at: undefined } : arg)),
      f.at ?? site,
    ];
    const result = attempt(() => observing(silent, () => f.call(args, at)));
    const options = this.#counterparts(f, given, result instanceof Error ? undefined : result, site);
    const [first] = options;
    if (first === undefined) return f.call(given, site);
    this.#note([f, given]);
    return this.#decide(
      this.placeOf(first.definition, at),
      () => formulaOf(f.call(args, at), at),
      options,
      first.definition,
    ).value;
  }

  /** Like a plain call, but a function that is not understood means its definition. */
  readonly lenientCall: Observer['call'] = (f, args, at) => {
    const result = attempt(() => f.call(args, at));
    if (
      !(result instanceof Error) &&
      (result.kind !== 'states' || !(attempt(() => formulaOf(result, at)) instanceof Error))
    )
      return result;
    return (
      this.#counterparts(f, args, result instanceof Error ? undefined : result, at)[0]?.value ??
      f.call(args, at)
    );
  };
}
