import {
  ConfigCursor,
  type ConfigToken,
  type ConstantsDraft,
  readConstant,
  type Substitution,
  unexpectedToken,
} from './config-constants.js';
import { InputError, type Place } from './error.js';
import type { TlaValue } from './tla-value.js';

/** A model, as a cfg file of TLC describes it. Names are not looked up: that needs the module. */
export interface Config {
  /** The constants that are assigned values, by name. */
  readonly constants: { readonly [name: string]: TlaValue };
  readonly substitutions: readonly Substitution[];
  readonly specification: string | undefined;
  readonly init: string | undefined;
  readonly next: string | undefined;
  readonly invariants: readonly string[];
  readonly properties: readonly string[];
  readonly constraints: readonly string[];
  readonly actionConstraints: readonly string[];
  readonly symmetry: string | undefined;
  readonly view: string | undefined;
  readonly alias: string | undefined;
  /** TLC evaluates it now and then while it works, to print something. */
  readonly periodic?: string | undefined;
  readonly postcondition: string | undefined;
  /** All of them: later versions of TLC take several. */
  readonly postconditions?: readonly string[];
  /** Whether a state without a step is an error; it is unless the file says otherwise. */
  readonly checkDeadlock: boolean;
  /** Where each constant is assigned, and each name stands, for messages. */
  readonly places: ReadonlyMap<string, Place>;
  /** The file, for messages, if it was named. */
  readonly file?: string | undefined;
  /** The names and strings of the file in the order of its text, by which TLC orders model values and strings. */
  readonly texts?: readonly string[];
  /** Likely mistakes that TLC accepts, such as two different values for one constant. */
  readonly warnings?: readonly string[];
}

/**
 * Refuses a model whose graph does not say what the specification allows: with SYMMETRY and with VIEW, TLC
 * takes states for one another, and steps lead to whichever of them it met first.
 *
 * @throws InputError if the cfg has either
 */
export function exactExport({ symmetry, view, places }: Config): void {
  const [keyword, name] = symmetry === undefined ? ['VIEW', view] : ['SYMMETRY', symmetry];
  if (name === undefined) return;
  const message = `With ${keyword} ${name}, a graph leads to states that stand for others: export without it.`;
  throw new InputError('inexact', message, places.get(name));
}

type ListField = 'invariants' | 'properties' | 'constraints' | 'actionConstraints' | 'postconditions';
type NameField = 'specification' | 'init' | 'next' | 'symmetry' | 'view' | 'alias' | 'periodic';
type Section = 'constants' | 'checkDeadlock' | ListField | NameField;

const keywords: Readonly<Record<Section, string>> = {
  constants: 'CONSTANT CONSTANTS',
  specification: 'SPECIFICATION',
  init: 'INIT',
  next: 'NEXT',
  invariants: 'INVARIANT INVARIANTS',
  properties: 'PROPERTY PROPERTIES',
  constraints: 'CONSTRAINT CONSTRAINTS',
  actionConstraints: 'ACTION_CONSTRAINT ACTION_CONSTRAINTS',
  symmetry: 'SYMMETRY',
  view: 'VIEW',
  alias: 'ALIAS',
  postconditions: 'POSTCONDITION POSTCONDITIONS',
  periodic: '_PERIODIC',
  checkDeadlock: 'CHECK_DEADLOCK',
};

const sections: ReadonlyMap<string, Section> = new Map(
  Object.entries(keywords).flatMap(([section, words]) =>
    words.split(' ').map((word) => [word, section as Section]),
  ),
);

/** Of later versions of TLC. Nothing here does what they ask for. */
const unsupported = new Set(['_POSSIBLE', '_RL_REWARD']);

const isKeyword = ({ type, text }: ConfigToken): boolean =>
  type === 'word' && (sections.has(text) || unsupported.has(text));

interface Draft extends ConstantsDraft {
  readonly lists: Readonly<Record<ListField, string[]>>;
  readonly names: Map<NameField | 'checkDeadlock', string>;
}

/**
 * Reads a cfg file as TLC does. Where TLC stops reading without a word (at a character that it does not know, in a comment
 * that is not closed), the file is refused.
 *
 * @param file the file's name, for messages. Of a `.tla` file, only the `---- CONFIG Name ----` section is read.
 * @throws InputError at the line that is not understood, gives a constant a value that a cfg file cannot say, or
 *   says twice what may be said once
 */
export function parseConfig(text: string, file?: string): Config {
  const cursor = new ConfigCursor(file?.endsWith('.tla') ? embeddedConfig(text, file) : text, file);
  const draft: Draft = {
    entries: new Map(),
    warnings: [],
    lists: { invariants: [], properties: [], constraints: [], actionConstraints: [], postconditions: [] },
    names: new Map(),
    places: new Map(),
  };
  while (cursor.peek().type !== 'end') readSection(cursor, draft);
  const { lists, names, warnings, places } = draft;
  const entries = [...draft.entries.values()];
  const other = names.get('init') ?? names.get('next');
  if (names.has('specification') && other !== undefined) {
    const message = 'SPECIFICATION stands beside INIT or NEXT: the model is either the one or the other.';
    throw new InputError('cfg', message, places.get(other));
  }
  return {
    constants: Object.fromEntries(
      entries.flatMap((one) => ('value' in one ? [[one.constant, one.value]] : [])),
    ),
    substitutions: entries.filter((one) => 'operator' in one),
    specification: names.get('specification'),
    init: names.get('init'),
    next: names.get('next'),
    ...lists,
    symmetry: names.get('symmetry'),
    view: names.get('view'),
    alias: names.get('alias'),
    ...(names.has('periodic') ? { periodic: names.get('periodic') } : {}),
    postcondition: lists.postconditions[0],
    checkDeadlock: names.get('checkDeadlock') !== 'FALSE',
    places,
    file,
    texts: textsOf(cursor.tokens),
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Extracts the cfg section of a module file. Line numbers are preserved for error messages. */
function embeddedConfig(text: string, file: string): string {
  const name = file.replace(/^.*[\\/]|\.tla$/g, '');
  const header = [...text.matchAll(/^-{4,}[ \t]*CONFIG[ \t]+(\w+)[ \t]*-{4,}/gm)].find(
    (one) => one[1] === name,
  );
  if (header === undefined) {
    throw new InputError('cfg', `the file has no "---- CONFIG ${name} ----" section.`, { file });
  }
  const start = header.index + header[0].length;
  const [section = ''] = text.slice(start).split(/^={4}/m, 1);
  return text.slice(0, start).replace(/[^\r\n]/g, '') + section;
}

function textsOf(tokens: readonly ConfigToken[]): readonly string[] {
  const texts = tokens.filter(({ type }) => type === 'word' || type === 'string');
  return [...new Set(texts.map(({ text }) => text))];
}

function readSection(cursor: ConfigCursor, draft: Draft): void {
  const keyword = cursor.next();
  if (unsupported.has(keyword.text)) {
    throw new InputError('cfg', `${keyword.text} is not supported: take it out.`, keyword.place);
  }
  const section = keyword.type === 'word' ? sections.get(keyword.text) : undefined;
  if (section === undefined) throw unexpectedToken(keyword, 'a keyword of a cfg file');
  if (section === 'constants') {
    while (isWithin(cursor)) readConstant(cursor, draft);
  } else if (isList(section, draft)) {
    while (isWithin(cursor)) draft.lists[section].push(readName(cursor, draft));
  } else {
    if (draft.names.has(section)) {
      const message = `${keyword.text} is given twice; TLC takes one.`;
      throw new InputError('cfg', message, keyword.place);
    }
    draft.names.set(section, readOnly(cursor, keyword, section, draft));
  }
}

function isWithin(cursor: ConfigCursor): boolean {
  const token = cursor.peek();
  return token.type !== 'end' && !isKeyword(token);
}

function isList(section: Section, { lists }: Draft): section is ListField {
  return Object.hasOwn(lists, section);
}

/** The one name behind a keyword. It may look like a keyword, `INIT INIT`, where another keyword follows. */
function readOnly(
  cursor: ConfigCursor,
  { text: keyword }: ConfigToken,
  section: NameField | 'checkDeadlock',
  draft: Draft,
): string {
  const token = cursor.peek();
  const then = cursor.peek(1);
  const isMissing = isKeyword(token) && !isKeyword(then) && then.type !== 'end';
  if (token.type === 'end' || isMissing) throw unexpectedToken(token, `a name behind ${keyword}`);
  const name = readName(cursor, draft);
  if (section === 'checkDeadlock' && name !== 'TRUE' && name !== 'FALSE')
    throw unexpectedToken(token, 'TRUE or FALSE');
  return name;
}

function readName(cursor: ConfigCursor, { places }: Draft): string {
  const token = cursor.next();
  if (token.type === 'symbol' && token.text === ',') {
    throw new InputError('cfg', 'Names stand here without commas: take this one out.', token.place);
  }
  if (token.type !== 'word') throw unexpectedToken(token, 'the name of an operator of the module');
  if (!places.has(token.text)) places.set(token.text, token.place);
  return token.text;
}
