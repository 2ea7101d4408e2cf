import { InputError, type Place } from '../error.js';
import { decodeText } from '../text/encoding.js';
import type { TlaValue } from '../values/value.js';
import { type ConstantsDraft, readConstant, type Substitution } from './constants.js';
import { type Directive, parseDirectives } from './directives.js';
import { missingValueError, withRemedy } from './remedies.js';
import { ConfigCursor, type ConfigToken, UnexpectedTokenError } from './tokenizer.js';

/** A parsed TLC cfg file. Names are not resolved, because that requires the module. */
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
  /** `_PERIODIC`: an operator that TLC evaluates periodically during the search, typically to print something. */
  readonly periodic?: string | undefined;
  readonly postcondition: string | undefined;
  /** All postconditions. Later versions of TLC accept several. */
  readonly postconditions?: readonly string[];
  /** `_POSSIBLE`: state predicates and actions, each of which some reachable state or step must satisfy. */
  readonly possible?: readonly string[];
  /** Whether a state without successors is an error. Defaults to true. */
  readonly checkDeadlock: boolean;
  /**
   * The source location of each constant and name, and of the keyword CHECK_DEADLOCK. A name that occurs again also has a
   * key with its keyword, such as `SYMMETRY Procs`.
   */
  readonly places: ReadonlyMap<string, Place>;
  /** The file name, if one was given. */
  readonly file?: string | undefined;
  /** The identifiers and strings in order of first occurrence, which is how TLC orders model values and strings. */
  readonly texts?: readonly string[];
  /** Likely mistakes that TLC accepts, such as two different values for one constant. */
  readonly warnings?: readonly string[];
  /** The `NAME=VALUE` texts of the option `constant`, by name. They are already applied. */
  readonly overridden?: { readonly [name: string]: string };
  /** The comments `\* synod: allow NAME [CHECK]`. */
  readonly allow?: readonly Directive[];
}

/**
 * Asserts that the model's state graph can be exported exactly. With SYMMETRY or VIEW, TLC merges states, and
 * transitions lead to whichever representative it found first.
 *
 * @throws InputError if the cfg has SYMMETRY or VIEW
 */
export function assertExactExport({ symmetry, view, places }: Config): void {
  const [keyword, name] = symmetry === undefined ? ['VIEW', view] : ['SYMMETRY', symmetry];
  if (name === undefined) return;
  const message = `${keyword} ${name} merges distinct states, so the state graph would not be exact. Export without it.`;
  throw new InputError('inexact', message, places.get(name));
}

type ListField =
  'invariants' | 'properties' | 'constraints' | 'actionConstraints' | 'postconditions' | 'possible';
type NameField = 'specification' | 'init' | 'next' | 'symmetry' | 'view' | 'alias' | 'periodic';
/** A section of a cfg file. */
export type ConfigSection = 'constants' | 'checkDeadlock' | ListField | NameField;

const keywords: Readonly<Record<ConfigSection, string>> = {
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
  possible: '_POSSIBLE',
  periodic: '_PERIODIC',
  checkDeadlock: 'CHECK_DEADLOCK',
};

/** The keyword that starts a section, in the singular. */
export function sectionKeyword(section: ConfigSection): string {
  return keywords[section].replace(/ .*/, '');
}

/** Where a name stands after a keyword, which need not be its first occurrence. */
export function placeAfter(
  { places }: Pick<Config, 'places'>,
  keyword: string,
  name: string,
): Place | undefined {
  return places.get(`${keyword} ${name}`) ?? places.get(name);
}

/** The names that a section lists. The deadlock check is on by default, and its name is `deadlock`. */
export function sectionEntries(config: Config, section: ConfigSection): readonly string[] {
  if (section === 'constants')
    return [...Object.keys(config.constants), ...config.substitutions.map(({ constant }) => constant)];
  if (section === 'checkDeadlock') return config.checkDeadlock ? ['deadlock'] : [];
  return [config[section] ?? []].flat();
}

const sections: ReadonlyMap<string, ConfigSection> = new Map(
  Object.entries(keywords).flatMap(([section, words]) =>
    words.split(' ').map((word) => [word, section as ConfigSection]),
  ),
);

/** Keywords of later TLC versions that are not implemented. */
const unsupported = new Set(['_RL_REWARD']);

const isKeyword = ({ type, text }: ConfigToken): boolean =>
  type === 'word' && (sections.has(text) || unsupported.has(text));

interface Draft extends ConstantsDraft {
  readonly lists: Readonly<Record<ListField, string[]>>;
  readonly names: Map<NameField | 'checkDeadlock', string>;
}

/**
 * Parses a cfg file as TLC does, but rejects input at which TLC silently stops reading, such as an unknown character or
 * an unterminated comment.
 *
 * @param file the file name, for error messages. In a `.tla` file, only the `---- CONFIG Name ----` section is read.
 * @throws InputError for a syntax error, a value that the cfg syntax cannot express, or a repeated keyword that may
 * occur only once
 */
export function parseConfig(text: string, file?: string): Config {
  const source = configText(decodeText(text), file);
  const cursor = new ConfigCursor(source, file);
  const { allow } = parseDirectives(source, file);
  const draft: Draft = {
    entries: new Map(),
    warnings: [],
    lists: {
      invariants: [],
      properties: [],
      constraints: [],
      actionConstraints: [],
      postconditions: [],
      possible: [],
    },
    names: new Map(),
    places: new Map(),
  };
  try {
    while (cursor.peek().type !== 'end') readSection(cursor, draft);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const words = [...sections.keys()];
    throw missingValueError(cursor, words) ?? withRemedy(error, words);
  }
  const { names, warnings, places } = draft;
  const { possible, ...lists } = draft.lists;
  const entries = [...draft.entries.values()];
  const initOrNext = names.get('init') ?? names.get('next');
  if (names.has('specification') && initOrNext !== undefined) {
    const message =
      'SPECIFICATION cannot be combined with INIT or NEXT. Keep either SPECIFICATION, or INIT and NEXT.';
    throw new InputError('cfg', message, places.get(initOrNext));
  }
  return {
    constants: Object.fromEntries(
      entries.flatMap((entry) => ('value' in entry ? [[entry.constant, entry.value]] : [])),
    ),
    substitutions: entries.filter((entry) => 'operator' in entry),
    specification: names.get('specification'),
    init: names.get('init'),
    next: names.get('next'),
    ...lists,
    ...(possible.length > 0 && { possible }),
    symmetry: names.get('symmetry'),
    view: names.get('view'),
    alias: names.get('alias'),
    ...(names.has('periodic') ? { periodic: names.get('periodic') } : {}),
    postcondition: lists.postconditions[0],
    checkDeadlock: names.get('checkDeadlock') !== 'FALSE',
    places,
    file,
    texts: distinctWords(cursor.tokens),
    ...(warnings.length > 0 && { warnings }),
    ...(allow && { allow }),
  };
}

/** The part of a file that `parseConfig` reads. */
export function configText(text: string, file: string | undefined): string {
  return file?.endsWith('.tla') ? embeddedConfig(text, file) : text;
}

/** Extracts the cfg section of a module file. Line numbers are preserved for error messages. */
function embeddedConfig(text: string, file: string): string {
  const name = file.replace(/^.*[\\/]|\.tla$/g, '');
  const header = [...text.matchAll(/^-{4,}[ \t]*CONFIG[ \t]+(\w+)[ \t]*-{4,}/gm)].find(
    (match) => match[1] === name,
  );
  if (header === undefined) {
    throw new InputError('cfg', `the file has no "---- CONFIG ${name} ----" section.`, { file });
  }
  const start = header.index + header[0].length;
  const [section = ''] = text.slice(start).split(/^={4}/m, 1);
  return text.slice(0, start).replace(/[^\r\n]/g, '') + section;
}

function distinctWords(tokens: readonly ConfigToken[]): readonly string[] {
  const texts = tokens.filter(({ type }) => type === 'word' || type === 'string');
  return [...new Set(texts.map(({ text }) => text))];
}

function readSection(cursor: ConfigCursor, draft: Draft): void {
  const keyword = cursor.next();
  if (unsupported.has(keyword.text)) {
    throw new InputError('cfg', `${keyword.text} is not supported: remove it.`, keyword.place);
  }
  const section = keyword.type === 'word' ? sections.get(keyword.text) : undefined;
  if (section === undefined) throw new UnexpectedTokenError(keyword, 'a cfg keyword', 'keyword');
  if (section === 'constants') {
    while (sectionContinues(cursor)) readConstant(cursor, draft);
  } else if (isList(section, draft)) {
    while (sectionContinues(cursor)) draft.lists[section].push(readName(cursor, section, draft));
  } else {
    if (draft.names.has(section)) {
      const message = `Duplicate ${keyword.text}: TLC allows only one.`;
      throw new InputError('cfg', message, keyword.place);
    }
    if (section === 'checkDeadlock') draft.places.set(keyword.text, keyword.place);
    draft.names.set(section, readSingleName(cursor, keyword, section, draft));
  }
}

function sectionContinues(cursor: ConfigCursor): boolean {
  const token = cursor.peek();
  return token.type !== 'end' && !isKeyword(token);
}

function isList(section: ConfigSection, { lists }: Draft): section is ListField {
  return Object.hasOwn(lists, section);
}

/** Reads the single name after a keyword. The name may itself be a keyword (`INIT INIT`) if another keyword follows. */
function readSingleName(
  cursor: ConfigCursor,
  { text: keyword }: ConfigToken,
  section: NameField | 'checkDeadlock',
  draft: Draft,
): string {
  const token = cursor.peek();
  const afterNext = cursor.peek(1);
  const isMissing = isKeyword(token) && !isKeyword(afterNext) && afterNext.type !== 'end';
  if (token.type === 'end' || isMissing) throw new UnexpectedTokenError(token, `a name after ${keyword}`);
  const name = readName(cursor, section, draft);
  if (section === 'checkDeadlock' && name !== 'TRUE' && name !== 'FALSE')
    throw new UnexpectedTokenError(token, 'TRUE or FALSE');
  return name;
}

function readName(cursor: ConfigCursor, section: ConfigSection, { places }: Draft): string {
  const token = cursor.next();
  if (token.type === 'symbol' && token.text === ',') {
    throw new InputError('cfg', 'Unexpected comma: separate names with whitespace.', token.place);
  }
  if (token.type !== 'word') throw new UnexpectedTokenError(token, 'an operator name', 'operator');
  places.set(places.has(token.text) ? `${sectionKeyword(section)} ${token.text}` : token.text, token.place);
  return token.text;
}
