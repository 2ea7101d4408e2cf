import type { Modules } from '@synod/compiler';
import type { Label } from '@synod/spec';
import { key } from '@synod/tla';
import type { StateText } from '../types.js';

/** A longer sentence does not fit in the page's list of steps. */
const maxSentenceLength = 100;
/** A comment with fewer words is taken to be a section heading, such as `The coordinator.` */
const minSentenceWords = 3;

/**
 * Returns the first sentence of the comment above an action, with the step's arguments substituted for the parameter
 * names: `Node n3 crashes`. Returns undefined if there is no suitable sentence.
 */
export function actionSentence(modules: Modules, { action, parameters }: Label): string | undefined {
  const definition = [...modules.values()]
    .flatMap(({ units }) => units)
    .find((unit) => unit.type === 'definition' && unit.name === action);
  // The comment on Next describes all steps, and so tells none of them apart.
  if (definition?.type !== 'definition' || action === 'Next') return undefined;
  const [first = ''] = definition.documentation
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<=\.) /);
  const values = new Map(definition.parameters.map(({ name }, index) => [name, parameters[index]]));
  // Skip "a", "A" and "I", which are also English words.
  const substituted = first.replace(/\b(?![aAI]\b)[a-zA-Z]\w*/g, (word) => {
    const value = values.get(word);
    return value === undefined ? word : key(value);
  });
  const isSubstituted = [...values.keys()].every(
    (name) => name === 'a' || substituted !== first || !first.includes(name),
  );
  const isSentence =
    substituted.length <= maxSentenceLength && substituted.split(' ').length >= minSentenceWords;
  return !isSentence || !isSubstituted ? undefined : substituted.replace(/\.$/, '');
}

/** Describes a step that has no action of its own by its result: `chosen' = {v1}`. Undefined if that is too long. */
export function nextStateFormula(state: StateText): string | undefined {
  const formula = Object.entries(state)
    .map(([name, value]) => `${name}' = ${value}`)
    .join(', ');
  return formula.length <= maxSentenceLength ? formula : undefined;
}
