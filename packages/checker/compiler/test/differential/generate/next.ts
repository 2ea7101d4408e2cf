import { expression } from './expression.js';
import { leaf } from './leaf.js';
import { boolean, type Type } from './type.js';
import { newName, oneIn, type Writer } from './writer.js';

/** Wraps parts of a specification, so that several specifications can share a module and print their steps. */
export interface Instrumentation {
  /** Wraps the body of an action. */
  readonly action: (body: string, action: string, parameters: readonly string[]) => string;
  /** Wraps a disjunct whose guard or quantifier reads the state outside an action body. */
  readonly part: (text: string) => string;
}

/** An action of the next-state relation. */
export interface ActionUse {
  readonly name: string;
  /** The values of its parameter, if it has one: a constant set, and the type of its elements. */
  readonly parameter?: { readonly text: string; readonly type: Type };
  /**
   * For an action of an INSTANCE: its label, and the arguments of the INSTANCE. Its definition cannot be instrumented,
   * so its steps are printed at the call.
   */
  readonly viaInstance?: { readonly label: string; readonly operands: readonly string[] };
}

/** The next-state relation: `Next_n`, and possibly a sub-action `Mid_n` that holds some of its disjuncts. */
export interface Relation {
  readonly units: (instrument: Instrumentation) => readonly string[];
  readonly enclosingLabels: ReadonlyMap<string, string>;
}

type Text = (instrument: Instrumentation) => string;

/** A next-state relation that uses each action once: alone, under a guard, under `\E`, or in a LET. */
export function next(writer: Writer, number: number, used: readonly ActionUse[]): Relation {
  const enclosingLabels = new Map<string, string>();
  const inner = used.filter(() => oneIn(writer, 3));
  const outer = used.filter((item) => !inner.includes(item));
  const [mid, nextName] = [`Mid_${number}`, `Next_${number}`];
  const disjuncts = (uses: readonly ActionUse[], enclosing: string): readonly Text[] =>
    uses.map((item) => disjunctFor(writer, item, (name) => enclosingLabels.set(name, enclosing)));
  const [innerDisjuncts, outerDisjuncts] = [disjuncts(inner, mid), disjuncts(outer, nextName)];
  const disjunction = (texts: readonly Text[], instrument: Instrumentation): string =>
    texts.map((text) => `(${text(instrument)})`).join(' \\/ ');
  const all: readonly Text[] = innerDisjuncts.length === 0 ? outerDisjuncts : [...outerDisjuncts, () => mid];
  return {
    enclosingLabels,
    units: (instrument) => [
      ...(innerDisjuncts.length === 0 ? [] : [`${mid} == ${disjunction(innerDisjuncts, instrument)}`]),
      `${nextName} == ${disjunction(all, instrument)}`,
    ],
  };
}

function disjunctFor(writer: Writer, used: ActionUse, markUnlabelled: (name: string) => void): Text {
  const { name, parameter, viaInstance } = used;
  const label = viaInstance?.label ?? name;
  const call = (argument: string | undefined): Text => {
    const text = argument === undefined ? name : `${name}(${argument})`;
    if (viaInstance === undefined) return () => text;
    // Printing a step hides the action's name from TLC, because the action becomes part of a conjunction.
    markUnlabelled(label);
    const operands = argument === undefined ? viaInstance.operands : [...viaInstance.operands, argument];
    return (instrument) => instrument.action(text, label, operands);
  };
  if (parameter === undefined) return guarded(writer, label, call(undefined), markUnlabelled);
  const bound = newName(writer, 'q');
  switch (writer.random.below(5)) {
    case 0:
      return guarded(writer, label, call(leaf(writer, parameter.type, expression)), markUnlabelled);
    case 1: {
      // TLC unrolls the quantifier, and sees the action inside it, only if the set is constant.
      markUnlabelled(label);
      const set = expression({ ...writer, depth: 1 }, { kind: 'set', of: parameter.type });
      const body = call(bound);
      return (instrument) => instrument.part(`\\E ${bound} \\in ${set} : ${body(instrument)}`);
    }
    case 2: {
      const [argument, body] = [expression({ ...writer, depth: 1 }, parameter.type), call(bound)];
      return (instrument) => `LET ${bound} == ${argument} IN ${body(instrument)}`;
    }
    default: {
      const body = guarded(writer, label, call(bound), markUnlabelled);
      return (instrument) => `\\E ${bound} \\in ${parameter.text} : ${body(instrument)}`;
    }
  }
}

function guarded(writer: Writer, name: string, body: Text, markUnlabelled: (name: string) => void): Text {
  const form = writer.random.below(5);
  if (form > 1) return body;
  markUnlabelled(name);
  const guard = expression({ ...writer, depth: 1 }, boolean);
  return form === 0
    ? (instrument) => instrument.part(`(${guard} /\\ ${body(instrument)})`)
    : (instrument) => instrument.part(`(IF ${guard} THEN ${body(instrument)} ELSE FALSE)`);
}
