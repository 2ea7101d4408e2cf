import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { setDiagnostics } from '@codemirror/lint';
import { EditorState } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { type Language, splitSyntax } from '../syntax.js';
import type { Problem } from '../types.js';
import { bulletIndentation } from './bullet-indentation.js';

interface EditorProps {
  readonly file: string;
  readonly text: string;
  readonly problem: Problem | undefined;
  readonly onChange: (text: string) => void;
  /** Called for every key. Without it, the browser asks before a reload drops what `onChange` has not had yet. */
  readonly onInput?: (text: string) => void;
}

/** The delay before `onChange` is called: longer than the gap between keystrokes, but still responsive. */
const debounceMs = 500;

function newlineBelowBullet(editor: EditorView): boolean {
  const { doc, selection } = editor.state;
  const { from, to } = selection.main;
  const indentation = bulletIndentation(doc.sliceString(doc.lineAt(from).from, from));
  if (indentation === undefined) return false;
  // Spaces after the cursor would push the rest of the line out of the column.
  const spaces = doc.sliceString(to, doc.lineAt(to).to).search(/\S|$/);
  editor.dispatch({
    changes: { from, to: to + spaces, insert: `\n${indentation}` },
    selection: { anchor: from + 1 + indentation.length },
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
}

const languages: { readonly [extension: string]: Language } = { tla: 'tla', cfg: 'tla', ts: 'typeScript' };

function syntaxMarks({ doc }: EditorState, language: Language): DecorationSet {
  let end = 0;
  const marks = splitSyntax(doc.toString(), language).flatMap(({ text, kind }) => {
    end += text.length;
    return kind === undefined ? [] : Decoration.mark({ class: kind }).range(end - text.length, end);
  });
  return Decoration.set(marks);
}

/** The page opens a dropped file. The editor would insert its text. */
const hasFiles = ({ dataTransfer }: DragEvent): boolean => (dataTransfer?.files.length ?? 0) > 0;

/** An editor for one file, which highlights the location of an error. */
export function TextEditor({ file, text, problem, onChange, onInput }: EditorProps): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  // Always call the latest `onChange`: the initial closure would hold stale contents of the other files.
  const latestOnChange = useRef(onChange);
  latestOnChange.current = onChange;
  useEffect(() => {
    if (container.current === null) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const flush = (): void => {
      if (timer === undefined) return;
      clearTimeout(timer);
      timer = undefined;
      latestOnChange.current(editor.state.doc.toString());
    };
    const listener = EditorView.updateListener.of(({ docChanged }) => {
      if (!docChanged) return;
      onInput?.(editor.state.doc.toString());
      clearTimeout(timer);
      timer = setTimeout(flush, debounceMs);
    });
    const language = languages[file.split('.').at(-1) ?? ''];
    const extensions = [
      lineNumbers(),
      EditorView.lineWrapping,
      language ? EditorView.decorations.compute(['doc'], (state) => syntaxMarks(state, language)) : [],
      history(),
      keymap.of([{ key: 'Enter', run: newlineBelowBullet }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': file, tabindex: '0' }),
      EditorView.domEventHandlers({ blur: flush, drop: hasFiles }),
      listener,
    ];
    const editor = new EditorView({
      parent: container.current,
      state: EditorState.create({ doc: text, extensions }),
    });
    view.current = editor;
    const warn = (event: Event): void => {
      if (timer !== undefined && onInput === undefined) event.preventDefault();
    };
    const listeners = new AbortController();
    addEventListener('beforeunload', warn, { signal: listeners.signal });
    // The back button leaves the editor without a blur.
    addEventListener('popstate', flush, { signal: listeners.signal });
    return () => {
      listeners.abort();
      clearTimeout(timer);
      editor.destroy();
    };
    // `text` is not a dependency: once the editor exists, it owns the text.
  }, [file]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null) return;
    const { doc } = editor.state;
    const { line = 0, column = 1, message = '' } = problem?.file === file ? problem : {};
    const hasLine = line >= 1 && line <= doc.lines;
    const { from, to } = doc.line(hasLine ? line : 1);
    const marks = hasLine
      ? [{ from: Math.min(to, from + column - 1), to, severity: 'error' as const, message }]
      : [];
    editor.dispatch(setDiagnostics(editor.state, marks));
  }, [problem, file]);
  return (
    <div class="editor">
      <h3>{file}</h3>
      <div ref={container} />
    </div>
  );
}
