import type { AnyNode, CallExpression, Position } from 'acorn';
import {
  bindingsOf,
  childrenOf,
  isBlock,
  isFunction,
  methodOf,
  namesIn,
  nodesOf,
  parse,
  rootOf,
} from './syntax.js';

/** An expression that may change state which outlives its function. */
export interface WriteSite {
  readonly offset: number;
  /** Where to break. */
  readonly start: Position;
  /** An expression that is true there if it does. Only the receiver tells `map.delete(key)` from `db.delete(table)`. */
  readonly condition: string;
}

/** The variables of a function, and to what depth it has created the objects in each. */
type Locals = ReadonlyMap<string, number>;

const mutators =
  /^(?:set|add|put|del|delete|remove|clear|reset|invalidate|flushAll|push|pop|shift|unshift|splice)$/;
/** These change their first argument. A test runner may have renamed the import. */
const setters =
  /^(?:Object|Reflect|_|lodash|__vi\w+(?:\.default)?)\.(?:assign|merge|set|unset|pull|remove|d\w+Property)$/;
/** Their callbacks belong to one call of the outer function. */
const iterators = /^(?:forEach|map|flatMap|filter|reduce|replace|replaceAll|each|then|catch|finally)$/;
/** The helpers of compilers, and Istanbul's counters. */
const generatedNames = /^(?:__[a-z]|_define_?[pP]roperty|cov_)/;

/** Undefined if the script cannot be parsed. */
export function writeSitesOf(source: string): readonly WriteSite[] | undefined {
  const sites: WriteSite[] = [];
  function visit(node: AnyNode, parent: AnyNode, statement: AnyNode, outer?: Locals): void {
    if ('id' in node && node.id && generatedNames.test(rootOf(node.id))) return;
    const opensScope = isFunction(node) || (outer !== undefined && isBlock(node));
    const locals = opensScope ? localsOf(node, parent, outer) : outer;
    const target = targetOf(node);
    const isCall = node.type === 'CallExpression';
    // V8 can break at any call, but not at every assignment.
    const { loc } = isCall ? node : statement;
    if (locals !== undefined && loc) {
      const isAssignment = target !== undefined && isShared(target, locals);
      const condition = isCall ? conditionOf(node, parent, locals, source) : isAssignment && 'true';
      if (condition) sites.push({ offset: node.start, start: loc.start, condition });
    }
    for (const child of childrenOf(node)) {
      const isStatement = isFunction(node) || /Statement$|Declaration$/.test(child.type);
      visit(child, node.type === 'ChainExpression' ? parent : node, isStatement ? child : statement, locals);
    }
  }
  const program = parse(source);
  if (program !== undefined) visit(program, program, program);
  // Of two in one place, the unconditional one must come first.
  return program && sites.toSorted((a, b) => a.condition.length - b.condition.length);
}

function targetOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  return isDelete || node.type === 'UpdateExpression' ? node.argument : undefined;
}

function isShared(target: AnyNode, locals: Locals): boolean {
  if (target.type === 'Identifier') return !locals.has(target.name);
  if (/Pattern$|^Property$|^RestElement$/.test(target.type))
    return childrenOf(target).some((part) => isShared(part, locals));
  return target.type !== 'Literal' && isSharedObject(target, locals, 0);
}

/** @param depth how many members below the node the write is */
function isSharedObject(node: AnyNode, locals: Locals, depth: number): boolean {
  if (node.type === 'MemberExpression') return isSharedObject(node.object, locals, depth + 1);
  const created =
    node.type === 'CallExpression' || rootOf(node) === '' ? createdDepth(node) : locals.get(rootOf(node));
  return depth > (created ?? 0) && !rootOf(node).startsWith('cov_');
}

function conditionOf(call: CallExpression, parent: AnyNode, locals: Locals, source: string): string | false {
  const textOf = ({ start, end }: AnyNode): string => source.slice(start, end);
  const { callee } = call;
  const [first] = call.arguments;
  const text = textOf(callee);
  const isDiscarded = parent.type === 'ExpressionStatement';
  const isSetter = setters.test(text) && (isDiscarded || !text.startsWith('__'));
  if (isSetter && first !== undefined) return isSharedObject(first, locals, 1) && 'true';
  if (isDiscarded && /Sync\)?$/.test(text)) return 'true';
  // Other reads look like query parameters.
  const isAccess = mutators.test(methodOf(call)) || /cache\.(?:get|has)$/i.test(text);
  if (callee.type !== 'MemberExpression' || !isAccess || !isSharedObject(callee, locals, 0)) return false;
  const isCache = /cache|lru/i.test(text);
  if (hasEffects(callee) ? isDiscarded || isCache : isDiscarded && isCache) return 'true';
  // The condition must not repeat a call, so `tenants.get(id).clear()` tests `tenants`.
  const member = nodesOf(callee).find((node) => node.type === 'MemberExpression' && !hasEffects(node));
  if (member?.type !== 'MemberExpression') return false;
  const receiver = textOf(member.object);
  const kinds = isDiscarded ? 'Array|Map|Set|Cache|LRU' : 'Array|Map|Set|LRU';
  return `/${kinds}/.test(({}).toString.call(${receiver}) + (${receiver}).constructor.name.match(/Cache$/))`;
}

function hasEffects(node: AnyNode): boolean {
  return nodesOf(node).some(({ type }) => /^(?:Call|New|Await|Update|Assignment)/.test(type));
}

function localsOf(owner: AnyNode, parent: AnyNode, outer: Locals | undefined): Locals {
  const locals = new Map(isBlock(owner) || iterators.test(methodOf(parent)) ? outer : undefined);
  function declare(node: AnyNode, isInScope: boolean): void {
    const isVariable = node.type === 'VariableDeclarator' && node.id.type === 'Identifier';
    for (const name of isInScope ? bindingsOf(node) : [])
      locals.set(name, isVariable ? createdDepth(node.init) : 0);
    const isHoisted = node.type === 'VariableDeclaration' && node.kind === 'var';
    for (const child of childrenOf(node))
      if (!isFunction(child)) declare(child, isHoisted || (isInScope && !isBlock(child)));
  }
  declare(owner, true);
  if (parent.type === 'MethodDefinition' && parent.kind === 'constructor') locals.set('this', 1);
  if (parent.type === 'CallExpression' && methodOf(parent) === 'reduce')
    locals.set(bindingsOf(owner)[0] ?? '', createdDepth(parent.arguments[1]));
  return locals;
}

/** 1 for a new object that may hold shared ones. */
function createdDepth(value: AnyNode | null | undefined): number {
  if (!value) return 0;
  if (value.type === 'AwaitExpression' || /^(?:parse|structuredClone)$/.test(methodOf(value)))
    return Infinity;
  if (/^(?:Array|Object|New)Expression$/.test(value.type)) return namesIn(value).length === 0 ? Infinity : 1;
  return /^(?:map|filter|slice|split|concat|from|keys|values|entries)$/.test(methodOf(value)) ? 1 : 0;
}
