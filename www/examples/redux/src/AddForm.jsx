export const AddForm = ({ label, onAdd }) => (
  <form action={(form) => void onAdd(form.get('text'))}>
    <input name="text" aria-label={label} placeholder={label} autoComplete="off" required />
    <button>Add</button>
  </form>
)
