import type { GraphBuilder } from '@synod/spec';
import { InputError, parseActionLabel } from '@synod/tla';
import type { ParsedLabel } from '../exported-graph.js';

/** Parses and interns the transition labels of one file. A file has few distinct labels, so each is parsed once. */
export interface LabelReader {
  /** Returns the ID of a label. A missing label has an ID too. */
  intern(text: string | undefined): number;
  /** Returns a label's action and arguments. A missing label has an empty action name. */
  parsed(text: string | undefined): ParsedLabel;
  /** Registers all labels with a builder, and returns the builder's ID for each. */
  addTo(builder: GraphBuilder): readonly number[];
  /** Whether any label named an action, and whether any had parameters. */
  summary(): { readonly hasActions: boolean; readonly hasParameters: boolean };
  /** The first label that could not be parsed and was used verbatim as an action name. */
  unparsed(): string | undefined;
}

/**
 * @param generatedLabels the action and arguments of each label, if Synod generated the labels for a TLC export
 * @param file the file name, for messages
 */
export function createLabelReader(
  generatedLabels: ReadonlyMap<string, ParsedLabel> | undefined,
  file: string | undefined,
): LabelReader {
  const ids = new Map<string, number>();
  const labels: ParsedLabel[] = [];
  let [hasActions, hasParameters] = [false, false];
  let unparsed: string | undefined;
  const resolve = (text: string): ParsedLabel => {
    if (generatedLabels !== undefined) return lookUp(text, generatedLabels, file);
    if (text === '') return { action: '', parameters: [] };
    hasActions = true;
    const label = parse(text);
    if (label === undefined) {
      unparsed ??= text;
      return { action: text, parameters: [] };
    }
    if (label.parameters !== undefined) hasParameters = true;
    return { action: label.name, parameters: label.parameters ?? [] };
  };
  const intern = (text = ''): number => {
    const existing = ids.get(text);
    if (existing !== undefined) return existing;
    ids.set(text, labels.length);
    return labels.push(resolve(text)) - 1;
  };
  return {
    intern,
    parsed: (text) => labels[intern(text)] as ParsedLabel,
    addTo: (builder) => labels.map((label) => builder.label(label.action, label.parameters)),
    summary: () => ({ hasActions, hasParameters }),
    unparsed: () => unparsed,
  };
}

function lookUp(
  text: string,
  generatedLabels: ReadonlyMap<string, ParsedLabel>,
  file: string | undefined,
): ParsedLabel {
  const label = generatedLabels.get(text);
  if (label !== undefined) return label;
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
