import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { setDiagnostics } from '@codemirror/lint';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Fault } from './page-types.js';

interface EditorProps {
  readonly file: string;
  readonly text: string;
  readonly fault: Fault | undefined;
  readonly change: (text: string) => void;
}

/** Nobody need stop typing to be followed, and nobody is interrupted in a word. Milliseconds. */
const pause = 500;

/** Edits a file. What is wrong with it is said at its line. */
export function TextEditor({ file, text, fault, change }: EditorProps): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  // The editor outlives the function that it began with, which knows nothing of later changes to other files.
  const changed = useRef(change);
  changed.current = change;
  useEffect(() => {
    if (place.current === null) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const told = EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      clearTimeout(timer);
      timer = setTimeout(() => changed.current(state.doc.toString()), pause);
    });
    const extensions = [
      lineNumbers(),
      history(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': file }),
      told,
    ];
    const editor = new EditorView({
      parent: place.current,
      state: EditorState.create({ doc: text, extensions }),
    });
    view.current = editor;
    return () => {
      clearTimeout(timer);
      editor.destroy();
    };
    // The text is what the editor says, from then on.
  }, [file]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null) return;
    const { doc } = editor.state;
    const { line = 0, column = 1, message = '' } = fault?.file === file ? fault : {};
    const isHere = line >= 1 && line <= doc.lines;
    const { from, to } = doc.line(isHere ? line : 1);
    const marks = isHere
      ? [{ from: Math.min(to, from + column - 1), to, severity: 'error' as const, message }]
      : [];
    editor.dispatch(setDiagnostics(editor.state, marks));
  }, [fault, file]);
  return (
    <div class="editor">
      <h3>{file}</h3>
      <div ref={place} />
    </div>
  );
}
