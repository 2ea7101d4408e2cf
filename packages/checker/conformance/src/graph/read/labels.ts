import type { GraphBuilder } from '@synod/spec';
import { InputError, parseActionLabel } from '@synod/tla';
import type { LabelMeaning } from '../exported-graph.js';

/** Parses and interns the labels of one file, which has few distinct ones. */
export interface LabelReader {
  /** Returns the ID of a label. A missing label has an ID too. */
  number(text: string | undefined): number;
  /** Returns a label's action and arguments. A missing label has an empty action name. */
  meaning(text: string | undefined): LabelMeaning;
  /** Registers all labels with a builder, and returns the builder's ID for each. */
  into(builder: GraphBuilder): readonly number[];
  /** Whether any label named an action, and whether any had parameters. */
  seen(): { readonly named: boolean; readonly parameters: boolean };
  /** The first label that could not be parsed and was used verbatim as an action name. */
  unparsed(): string | undefined;
}

/**
 * @param meanings the meaning of each label, if the labels were generated for the export
 * @param file the file name, for messages
 */
export function createLabelReader(
  meanings: ReadonlyMap<string, LabelMeaning> | undefined,
  file: string | undefined,
): LabelReader {
  const numbers = new Map<string, number>();
  const labels: LabelMeaning[] = [];
  let [named, parameters] = [false, false];
  let unparsed: string | undefined;
  const meaning = (text: string): LabelMeaning => {
    if (meanings !== undefined) return lookUp(text, meanings, file);
    if (text === '') return { action: '', parameters: [] };
    named = true;
    const label = parse(text);
    if (label === undefined) {
      unparsed ??= text;
      return { action: text, parameters: [] };
    }
    if (label.parameters !== undefined) parameters = true;
    return { action: label.name, parameters: label.parameters ?? [] };
  };
  const number = (text = ''): number => {
    const known = numbers.get(text);
    if (known !== undefined) return known;
    numbers.set(text, labels.length);
    return labels.push(meaning(text)) - 1;
  };
  return {
    number,
    meaning: (text) => labels[number(text)] as LabelMeaning,
    into: (builder) => labels.map((label) => builder.label(label.action, label.parameters)),
    seen: () => ({ named, parameters }),
    unparsed: () => unparsed,
  };
}

function lookUp(
  text: string,
  meanings: ReadonlyMap<string, LabelMeaning>,
  file: string | undefined,
): LabelMeaning {
  const meaning = meanings.get(text);
  if (meaning !== undefined) return meaning;
  const problem = text === '' ? 'has no label' : `has the label ${text}, which is not in the manifest`;
  throw new InputError('unknown-label', `A transition ${problem}. Export the model again.`, { file });
}

function parse(text: string): ReturnType<typeof parseActionLabel> | undefined {
  try {
    return parseActionLabel(text);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
