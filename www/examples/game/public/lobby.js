// The lobby: one room with the newest tables.
const MAX_TABLES = 20

export const lobby = {
  methods: {
    create(name) {
      if (typeof name !== 'string' || name.trim() === '' || name.length > 40)
        return new Error('Enter a name of up to 40 characters.')
      return { type: 'CREATE', id: this.performId, name: name.trim() }
    },
  },
  reduce: (tables = [], action) =>
    action?.type === 'CREATE'
      ? [{ id: action.id, name: action.name }, ...tables].slice(0, MAX_TABLES)
      : tables,
}
